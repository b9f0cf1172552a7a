import { z } from 'zod';
import { machineBoot } from './boot.ts';
import { configPatches } from './config-patch.ts';
import { diskSelector } from './disk-selector.ts';
import { encryption } from './encryption.ts';
import { machineNetwork } from './machine-network.ts';
import { bmcSettings, powerSwitch } from './power.ts';
import { addressRange, dnsLabel, dnsName, fingerprint, ipv4, ipv6Prefix, mac, uuid } from './scalars.ts';
import { machineStorage } from './storage.ts';
import { machineImage } from './talos-settings.ts';

const role = z.enum(['controlplane', 'worker']);

const failureDomain = z
  .strictObject({
    rack: dnsLabel
      .optional()
      .describe('Rack, room or row that fails as a unit. Sets the node label topology.kubernetes.io/zone.'),
    pdu: dnsLabel.optional().describe('Power feed. Sets the node label rackwright.dev/pdu.'),
  })
  .refine(({ rack, pdu }) => rack !== undefined || pdu !== undefined, { error: 'must name rack, pdu or both' });

/** Keys that are valid on both a machine and a class. */
const shared = {
  role: role.optional().describe('controlplane or worker.'),
  disk: diskSelector.optional().describe('Install disk. Must match exactly one disk; all data on it is lost.'),
  mirrorDisk: diskSelector
    .optional()
    .describe('Second install disk, mirrored with the first as RAID 1 (Talos 1.14 and later). All data on it is lost.'),
  storage: machineStorage
    .optional()
    .describe(
      'Storage pools, created by `rackwright storage apply`. An install never writes to their disks. Bare selectors form the thin pool `data`.',
    ),
  network: machineNetwork.optional().describe('Bond, VLANs, MTU, additional links and DHCP.'),
  domain: dnsName.optional().describe('Domain of the hostname. Overrides network.domain.'),
  talos: machineImage.optional().describe("Installer image that replaces the rack's, such as one with GPU drivers."),
  architecture: z
    .enum(['amd64', 'arm64'])
    .optional()
    .describe('CPU architecture. The rack must have a boot image for it.'),
  encryption: encryption.optional().describe('Encrypt the STATE and EPHEMERAL partitions at the install.'),
  failureDomain: failureDomain.optional().describe('Failure domain of the machine.'),
  boot: machineBoot.optional().describe('Boot settings that override those of the rack.'),
  maintenanceConfig: configPatches.optional().describe('Documents added to boot.maintenanceConfig.'),
  patches: configPatches.optional().describe('Machine config patches.'),
};

/** Settings shared by several machines. With a selector, the class also selects those machines. */
export const machineClass = z
  .strictObject({
    ...shared,
    selector: z
      .string()
      .min(1)
      .optional()
      .describe(
        'CEL expression over observed facts that selects machines not listed in `machines`, such as ' +
          'machine.memoryGB >= 256.0 && machine.disks.exists(d, d.transport == "nvme").',
      ),
    count: z.int().min(1).max(5000).optional().describe('With a selector: the number of machines to select.'),
    settleMinutes: z
      .int()
      .min(1)
      .max(120)
      .optional()
      .describe(
        'With a selector: minutes to wait after the last new machine appears before selecting. Defaults to 10, the ' +
          'boot time of a large server.',
      ),
    addresses: addressRange
      .optional()
      .describe('With a selector: address range for the selected machines, such as 10.0.0.50-10.0.0.69.'),
  })
  .refine(({ selector, count }) => (selector === undefined) === (count === undefined), {
    error: 'must have both selector and count, or neither',
  })
  .refine(({ selector, settleMinutes }) => settleMinutes === undefined || selector !== undefined, {
    error: 'has settleMinutes but no selector; settleMinutes applies only to a class that selects machines',
  })
  .refine(({ selector, addresses }) => addresses === undefined || selector !== undefined, {
    error: 'has addresses but no selector; listed machines set their own address',
  });

export const machineEntry = z
  .strictObject({
    name: dnsLabel.describe('Hostname and node name.'),
    class: dnsLabel.optional().describe('Name of a class in this file. Keys set on the machine take precedence.'),
    /** At least one of `uuid` and `mac` is required to identify the machine. */
    uuid: uuid.optional().describe('SMBIOS UUID.'),
    mac: mac.optional().describe('MAC address of any of its physical network ports.'),
    fingerprint: fingerprint
      .optional()
      .describe(
        'Fingerprint of its maintenance-mode certificate, from its console. The config is not sent to any other certificate.',
      ),
    address: ipv4.describe('Address of the machine after the install.'),
    address6: ipv6Prefix.optional().describe('IPv6 address with its prefix length, on the same link.'),
    bmc: bmcSettings.optional().describe('BMC used for power control.'),
    unit: z
      .int()
      .min(1)
      .max(100)
      .optional()
      .describe('Lowest rack unit that the machine occupies, counted from the floor. For display only.'),
    power: powerSwitch.optional().describe('Power control for machines without a BMC.'),
    unread: z
      .literal(true)
      .optional()
      .describe(
        'Written by adopt for a machine that was unreachable. Its machine config is neither compared nor changed.',
      ),
    ...shared,
  })
  .refine((one) => one.uuid !== undefined || one.mac !== undefined, {
    error: 'must have a uuid or a mac to identify the machine',
  });

export type Role = z.output<typeof role>;
export type ClassSpec = z.output<typeof machineClass>;
export type MachineEntry = z.output<typeof machineEntry>;
export type FailureDomain = z.output<typeof failureDomain>;

/** The failure domain that replicas are spread over: the rack if set, otherwise the power feed. */
export const zoneOf = ({
  failureDomain: domain,
}: {
  readonly failureDomain?: FailureDomain | undefined;
}): string | undefined => domain?.rack ?? domain?.pdu;
