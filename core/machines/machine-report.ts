import { z } from 'zod';
import { bmcReport } from './bmc-report.ts';

/**
 * The output of `get machines -o json` and `describe machine -o json`: a stable format, described in docs/discovery.md.
 * An absent fact is unknown; if reading it failed, `unknown` gives the reason. Sizes that may not fit a double are
 * decimal strings, and times are ISO 8601.
 */
const text = z.string();
const count = z.int().nonnegative();

const system = z.strictObject({
  vendor: text.optional(),
  product: text.optional(),
  version: text.optional(),
  serial: text.optional(),
  sku: text.optional(),
});

const processor = z.strictObject({
  socket: text.optional(),
  vendor: text.optional(),
  model: text.optional(),
  cores: count.optional(),
  threads: count.optional(),
  maxSpeedMHz: count.optional(),
});

const memory = z.strictObject({
  totalMiB: count,
  modules: z.array(
    z.strictObject({
      slot: text.optional(),
      sizeMiB: count,
      speedMTs: count.optional(),
      vendor: text.optional(),
      serial: text.optional(),
      part: text.optional(),
    }),
  ),
});

const link = z.strictObject({
  name: text,
  mac: text,
  isUp: z.boolean(),
  isPhysical: z.boolean(),
  speedMbit: count.optional(),
  duplex: z.enum(['full', 'half']).optional(),
  driver: text.optional(),
  busPath: text.optional(),
  vendor: text.optional(),
  product: text.optional(),
  mtu: count.optional(),
  addresses: z.array(text),
});

const disk = z.strictObject({
  name: text,
  path: text,
  sizeBytes: text,
  model: text.optional(),
  serial: text.optional(),
  wwid: text.optional(),
  slot: text.optional(),
  transport: text.optional(),
  rotational: z.boolean(),
  readOnly: z.boolean(),
  /** Absent if the disk has not been probed yet; empty if it is blank. */
  contents: z
    .array(
      z.strictObject({
        kind: z.enum([
          'partition-table',
          'filesystem',
          'lvm',
          'md',
          'zfs',
          'drbd',
          'ceph',
          'luks',
          'swap',
          'talos',
          'device-mapper',
          'unknown',
          'other',
        ]),
        on: text,
        format: text.optional(),
        label: text.optional(),
        user: text.optional(),
      }),
    )
    .optional(),
  signatures: z.array(text).optional(),
});

export const machineReport = z.strictObject({
  apiVersion: z.literal('rackwright.dev/v1alpha1'),
  kind: z.literal('Machine'),
  /** Its name in the rack file, if machine and entry match one to one. */
  name: text.optional(),
  /** Its UUID, or its MAC addresses joined by `+`. */
  identity: text,
  identityBy: z.enum(['uuid', 'macs']),
  /** Why the UUID is not used as its identity. */
  identityReason: text.optional(),
  macs: z.array(text),
  uuid: text.optional(),
  address: text.optional(),
  /**
   * - `maintenance`, `configured`: the Talos API responds.
   * - `booting`: its firmware requested a boot file.
   * - `seen`: it acquired an address.
   * - `silent`: it is unreachable, and all data is from its last response.
   */
  state: z.enum(['maintenance', 'configured', 'booting', 'seen', 'silent']),
  /** The Talos machine stage. */
  stage: text.optional(),
  /** Why the machine is held, so that nothing is written to it. */
  held: text.optional(),
  /** Why the machine is locked against all operations. */
  locked: text.optional(),
  conflicts: z.array(z.strictObject({ mac: text, others: z.array(text) })),
  firstSeen: text.optional(),
  lastSeen: text.optional(),
  ageSeconds: count.optional(),
  boot: z.strictObject({ firmware: text, offered: text.optional() }).optional(),
  talos: z
    .strictObject({
      version: text,
      mode: z.enum(['maintenance', 'configured']),
      /** When this was observed. */
      readAt: text,
      ready: z.boolean(),
      unmetConditions: z.array(text),
      fingerprint: text.optional(),
      systemDisk: text.optional(),
    })
    .optional(),
  system: system.optional(),
  processors: z.array(processor).optional(),
  memory: memory.optional(),
  /** Read only by `describe machine`. */
  bmc: bmcReport.optional(),
  firmwareMode: z.enum(['uefi', 'bios']).optional(),
  secureBoot: z.boolean().optional(),
  switchPorts: z.array(z.strictObject({ link: z.string(), switch: z.string(), port: z.string() })).optional(),
  links: z.array(link).optional(),
  disks: z.array(disk).optional(),
  /** Partitions left by an earlier Talos install. */
  leftovers: z.array(z.strictObject({ disk: text, partition: text, label: text, mayHold: text })).optional(),
  unknown: z.array(
    z.strictObject({
      fact: text,
      why: text,
      mayPass: z.literal(true).optional(),
      isTransient: z.literal(true).optional(),
    }),
  ),
});

/** An address with a responder that could not be identified. */
const unidentifiedReport = z.strictObject({ address: text, reason: text });

export const machineListReport = z.strictObject({
  apiVersion: z.literal('rackwright.dev/v1alpha1'),
  kind: z.literal('MachineList'),
  items: z.array(machineReport),
  unidentified: z.array(unidentifiedReport),
});

export type MachineReport = z.output<typeof machineReport>;
export type MachineListReport = z.output<typeof machineListReport>;
