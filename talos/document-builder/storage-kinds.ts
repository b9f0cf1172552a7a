import { z } from 'zod';
import { duration, flag, integer, kind, match, size, text, texts } from './document-kind.ts';

const provisioning = z.strictObject({
  diskSelector: match.optional(),
  grow: flag.optional(),
  minSize: size.optional(),
  maxSize: size.optional(),
});

const encryptionKey = z.strictObject({
  slot: integer,
  static: z.strictObject({ passphrase: text }).optional(),
  nodeID: z.strictObject({}).optional(),
  kms: z.strictObject({ endpoint: text }).optional(),
  tpm: z
    .strictObject({
      options: z.strictObject({ pcrs: z.array(integer) }).optional(),
      checkSecurebootStatusOnEnroll: flag.optional(),
    })
    .optional(),
  lockToState: flag.optional(),
});

const encryption = z.strictObject({
  provider: z.literal('luks2'),
  keys: z.array(encryptionKey),
  cipher: text.optional(),
  keySize: integer.optional(),
  blockSize: integer.optional(),
  options: texts.optional(),
  allowDiscards: flag.optional(),
});
const encryptionSince = { 'encryption.allowDiscards': 'v1.14', 'encryption.keys.tpm.options': 'v1.12' } as const;

/** Schedule for filesystem trim or scrub. */
const schedule = z.strictObject({ enabled: flag.optional(), interval: duration.optional() });
const scheduleSince = { trim: 'v1.14', scrub: 'v1.14' } as const;

const xfs = z.strictObject({ minAllocationGroupSize: size.optional() });
const mount = { disableAccessTime: flag.optional(), secure: flag.optional() };
const volumes = z.strictObject({ volumeSelector: match });

/** Volume, LVM, RAID and filesystem maintenance kinds. */
export const storageKinds = {
  /** A system volume: STATE, EPHEMERAL, IMAGECACHE and, since 1.14, ETCD, CRI, KUBELET and LOG. */
  VolumeConfig: kind(
    'v1.11',
    {
      name: text,
      provisioning: provisioning.optional(),
      filesystem: z.strictObject({ xfs: xfs.optional() }).optional(),
      encryption: encryption.optional(),
      mount: z.strictObject(mount).optional(),
      trim: schedule.optional(),
      scrub: schedule.optional(),
    },
    {
      mount: 'v1.13',
      'mount.disableAccessTime': 'v1.14',
      filesystem: 'v1.14',
      ...scheduleSince,
      ...encryptionSince,
    },
  ),
  /** A volume at /var/mnt/NAME. */
  UserVolumeConfig: kind(
    'v1.11',
    {
      name: text,
      volumeType: z.enum(['directory', 'disk', 'partition']).optional(),
      provisioning: provisioning.optional(),
      filesystem: z
        .strictObject({
          type: z.enum(['ext4', 'xfs', 'btrfs']).optional(),
          projectQuotaSupport: flag.optional(),
          xfs: xfs.optional(),
        })
        .optional(),
      encryption: encryption.optional(),
      mount: z.strictObject(mount).optional(),
      trim: schedule.optional(),
      scrub: schedule.optional(),
    },
    {
      volumeType: 'v1.12',
      mount: 'v1.13',
      'filesystem.type=btrfs': 'v1.14',
      'filesystem.xfs': 'v1.14',
      ...scheduleSince,
      ...encryptionSince,
    },
  ),
  /** A partition without a filesystem. */
  RawVolumeConfig: kind('v1.11', { name: text, provisioning, encryption: encryption.optional() }, encryptionSince),
  /** An existing filesystem, mounted at /var/mnt/NAME. */
  ExistingVolumeConfig: kind(
    'v1.11',
    {
      name: text,
      discovery: volumes,
      mount: z.strictObject({ ...mount, readOnly: flag.optional() }).optional(),
      trim: schedule.optional(),
      scrub: schedule.optional(),
    },
    { 'mount.disableAccessTime': 'v1.13', 'mount.secure': 'v1.13', ...scheduleSince },
  ),
  ExternalVolumeConfig: kind('v1.13', {
    name: text,
    filesystemType: z.literal('virtiofs'),
    mount: z.strictObject({ ...mount, readOnly: flag.optional(), virtiofs: z.strictObject({ tag: text }) }),
  }),
  SwapVolumeConfig: kind('v1.11', { name: text, provisioning, encryption: encryption.optional() }, encryptionSince),
  ZswapConfig: kind('v1.11', { maxPoolPercent: integer.optional(), shrinkerEnabled: flag.optional() }),
  LVMVolumeGroupConfig: kind('v1.14', { name: text, provisioning: volumes }),
  LVMLogicalVolumeConfig: kind('v1.14', {
    name: text,
    type: z.enum(['linear', 'raid0', 'raid1', 'raid10']),
    mirrors: integer.optional(),
    stripes: integer.optional(),
    provisioning: z.strictObject({
      volumeGroup: text,
      minSize: size.optional(),
      /** A size with a unit, or a share of the volume group, such as `100%`. */
      maxSize: size.optional(),
    }),
  }),
  /** The device is /dev/disk/by-id/md-name-NAME. */
  RAIDArrayConfig: kind('v1.14', {
    name: text,
    level: z.literal('raid1'),
    /** Firmware can boot from an array with metadata `1.0`. */
    metadata: z.enum(['1.0', '1.2']).optional(),
    provisioning: volumes,
  }),
  FilesystemTrimConfig: kind('v1.14', { interval: duration }),
  DiskSMARTConfig: kind('v1.15', { interval: duration }),
  FilesystemScrubConfig: kind('v1.14', { interval: duration }),
};
