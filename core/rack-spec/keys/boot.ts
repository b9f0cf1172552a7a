import { z } from 'zod';
import { configPatches } from './config-patch.ts';
import { addressRange, ipv4, linkName, port, subnet } from './scalars.ts';

const uki = z.strictObject({
  amd64: z.string().min(1).optional().describe('UKI for amd64 machines.'),
  arm64: z.string().min(1).optional().describe('UKI for arm64 machines.'),
});

const assets = z.strictObject({
  architectures: z
    .array(z.enum(['amd64', 'arm64']))
    .min(1)
    .default(['amd64'])
    .describe('CPU architectures of the machines.'),
  certificate: z.string().min(1).optional().describe('PEM certificate that UKIs must be signed with.'),
});

/**
 * The boot method to use if the firmware supports several. Requests for other methods get no reply, so the firmware
 * falls through to its next boot option.
 */
const bootMethod = z.enum(['auto', 'uefi-http', 'uefi-tftp', 'ipxe', 'virtual-media']);

/**
 * How an installed machine that tries to network-boot is sent to its disk. `exit` and `sanboot` are iPXE commands;
 * `not-found` offers a boot file that does not exist.
 */
const localDiskMethod = z.enum(['silence', 'not-found', 'exit', 'sanboot']);

const bootMethodDescription =
  'Boot method. auto: the first that the firmware requests. uefi-http, uefi-tftp or ipxe: only that method; other requests get no reply. virtual-media: an ISO attached through the Redfish BMC.';
const localDiskDescription =
  'How an installed machine that tries to network-boot is sent to its disk. silence: no reply. not-found: a boot file that does not exist. exit or sanboot: that iPXE command.';

/** Boot settings of a machine or class. */
export const machineBoot = z
  .strictObject({
    through: bootMethod.optional().describe(bootMethodDescription),
    localDisk: localDiskMethod.optional().describe(localDiskDescription),
    iso: z
      .string()
      .min(1)
      .optional()
      .describe('Its own ISO for virtual media, such as one with a static address, relative to the rack file.'),
  })
  .refine((one) => (one.through ?? one.localDisk ?? one.iso) !== undefined, {
    error: 'must have through, localDisk or iso',
  });

const virtualMedia = z.strictObject({
  iso: z
    .strictObject({
      amd64: z.string().min(1).optional().describe('ISO for amd64 machines.'),
      arm64: z.string().min(1).optional().describe('ISO for arm64 machines.'),
    })
    .optional()
    .describe('Talos ISO per architecture, relative to the rack file. Not needed with boot.assets.'),
  address: ipv4
    .optional()
    .describe(
      'Address of this host that BMCs fetch the ISO from. Defaults to one in their subnet, or else in network.subnet.',
    ),
  port: port.optional().describe('Port that the ISO is served on. Defaults to 8081.'),
});

const relayedPool = z.strictObject({
  subnet: subnet.describe('Subnet behind the relay.'),
  addresses: addressRange.describe('First and last address to lease.'),
  gateway: ipv4.optional().describe('Default gateway of that subnet.'),
});

/** Network boot and DHCP settings for machines that are not installed yet. */
export const bootSettings = z.strictObject({
  uki: uki.default({}).describe('Talos UKI per architecture, relative to the rack file.'),
  assets: assets
    .optional()
    .describe("Alternative to uki: use the Image Factory's, which up and assets pull download and pin."),
  ipxe: z
    .string()
    .min(1)
    .optional()
    .describe('Directory with iPXE binaries for BIOS machines. Those installed on this host are found automatically.'),
  through: bootMethod.default('auto').describe(bootMethodDescription),
  virtualMedia: virtualMedia.optional().describe('Settings for through: virtual-media.'),
  localDisk: localDiskMethod.default('silence').describe(localDiskDescription),
  maintenanceConfig: configPatches
    .default([])
    .describe('Talos config documents, without secrets, for machines in this file that boot through iPXE.'),
  /** Firmware always uses the well-known ports. Other values are useful only behind a port redirect. */
  ports: z
    .strictObject({
      dhcp: port.default(67),
      proxyDhcp: port.default(4011),
      tftp: port.default(69),
      http: port.default(8080),
    })
    .prefault({})
    .describe('Ports to listen on.'),
  interfaces: z
    .array(linkName)
    .default([])
    .describe('Additional interfaces on this host to serve network boots on, such as VLANs.'),
  allowInterfaces: z
    .array(linkName)
    .default([])
    .describe('Interfaces to serve even though they are wireless or carry the default route.'),
  singleTftpPort: z.boolean().default(false).describe('Send all TFTP traffic from one port, for clients behind NAT.'),
  dhcp: z
    .enum(['proxy', 'firmware', 'full', 'off'])
    .default('proxy')
    .describe(
      'DHCP mode. proxy: another server assigns addresses. firmware: Rackwright assigns them to booting machines only. full: Rackwright assigns them to all clients. off: another server provides addresses and boot files.',
    ),
  pool: addressRange
    .optional()
    .describe('With dhcp full or firmware: address pool for machines without an address in this file.'),
  leaseMinutes: z.int().min(2).max(10_080).default(60).describe('DHCP lease duration in minutes.'),
  besideOtherDhcp: z.boolean().default(false).describe('Assign addresses even if another DHCP server is detected.'),
  relayedPools: z.array(relayedPool).default([]).describe('Address pools for subnets behind DHCP relays.'),
  relays: z
    .array(ipv4)
    .default([])
    .describe('DHCP relays to answer even though their addresses are outside all subnets in this file.'),
});

export type BootSettings = z.output<typeof bootSettings>;
export type MachineBoot = z.output<typeof machineBoot>;

/** Whether the rack file names an image to boot machines from. Without one, there is no boot server. */
export const hasBootImage = ({ uki, assets, through }: BootSettings): boolean =>
  through === 'virtual-media' || uki.amd64 !== undefined || uki.arm64 !== undefined || assets !== undefined;
