import { plural } from '../../core/values/plural.ts';
import { isIdentifyingUuid } from '../../core/values/smbios-uuid.ts';
import { reasonToHold } from '../../rack/machines/matching/resolve-machines.ts';
import { fail, type MachineCheck, notReachableYet, pass, unknown } from './check.ts';

const hostName = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** Preflight checks that a machine is reachable, is the intended one, and has a valid hostname. */
export const identityChecks: readonly MachineCheck[] = [
  {
    id: 'reachable',
    title: 'Talos is reachable in maintenance mode',
    evaluate: ({ entry, machine, talos }) => {
      if (talos?.mode === 'maintenance') return pass(`Talos ${talos.version} is reachable at ${talos.address}.`);
      if (talos !== undefined)
        return fail(
          `${entry.name} is already configured: Talos at ${talos.address} is ${talos.stage}.`,
          'Reset the machine, or remove it from this plan.',
        );
      if (machine?.lastReading !== undefined)
        return unknown(
          `${entry.name} was reachable at ${machine.lastReading.observation.address}, but is unreachable now.`,
          'Check its console and its network port.',
        );
      return notReachableYet(entry.name);
    },
  },
  {
    id: 'identity',
    title: 'it is uniquely identified as the intended machine',
    isFinal: true,
    evaluate: ({ spec, entry, rack, machine }) => {
      if (machine === undefined) return notReachableYet(entry.name);
      const { uuid, macs, conflicts = [], rivals = [] } = machine;
      if (rivals.length > 0)
        return fail(
          `${rivals.map(({ address, fingerprint }) => `${address} with the certificate ${fingerprint}`).join(' and ')} claim to be ${entry.name}.`,
          'Compare the fingerprints with the one on its console, and disconnect the other machine.',
        );
      const [conflict] = conflicts;
      if (conflict !== undefined)
        return fail(
          `The MAC address ${conflict.mac} is shared by ${[entry.name, ...conflict.others].join(' and ')}.`,
          'Remove the network card that was moved from one of them, or power one of them off.',
        );
      const held = reasonToHold(machine, spec, rack);
      if (held !== undefined)
        return fail(`${entry.name} cannot be identified uniquely: ${held}.`, 'Correct uuid or mac in the rack file.');
      if (uuid !== undefined && isIdentifyingUuid(uuid))
        return pass(`It has the UUID ${uuid} and ${plural(macs.length, 'MAC address', 'MAC addresses')}.`);
      if (entry.mac !== undefined)
        return pass(`It has no unique UUID (${uuid ?? 'none'}) and is identified by its MAC address ${entry.mac}.`);
      return fail(
        `${String(uuid)} is a placeholder UUID shared by many boards, and the rack file gives no MAC address.`,
        `Set mac for ${entry.name} in the rack file.`,
      );
    },
  },
  {
    id: 'certificate',
    title: 'its certificate fingerprint matches the one on its console',
    isFinal: true,
    evaluate: ({ entry, talos }) => {
      const { name, fingerprint: given } = entry;
      if (talos === undefined) return notReachableYet(name);
      const { fingerprint: shown = 'none' } = talos;
      if (given === undefined)
        return unknown(
          `No fingerprint was given for ${name}; it presents ${shown}.`,
          `Compare it with the one on its console, or pass --fingerprint ${name}=… to have it verified.`,
        );
      if (given === shown) return pass(`It presents the expected fingerprint ${shown}.`);
      return fail(
        `It presents ${shown} instead of the expected ${given}.`,
        'Check its console again: Talos generates a new certificate on each boot, address change and clock change. If the fingerprints still differ, another machine is responding.',
      );
    },
  },
  {
    id: 'hostname',
    title: 'the hostname is valid and unique',
    isOfFile: true,
    evaluate: ({ spec, entry: { name } }) => {
      if (!hostName.test(name) || name === 'localhost')
        return fail(
          `${name} is not a valid hostname.`,
          'Use a-z, 0-9 and -, at most 63 characters, and not localhost.',
        );
      const same = spec.machines.filter((other) => other.name === name).length;
      if (same > 1) return fail(`${same} machines are named ${name}.`, 'Give each machine a unique name.');
      return pass(`${name} is valid and unique.`);
    },
  },
  {
    id: 'bmc',
    title: 'the BMC is reachable',
    evaluate: ({ entry, probes: { bmc } }) => {
      if (bmc === undefined)
        return unknown(
          `The rack file names no BMC for ${entry.name}.`,
          'Set bmc.address for the machine. Without a BMC, a hung machine can only be power-cycled by hand.',
        );
      if (bmc.kind === 'answers') return pass(`${bmc.address} is reachable (${bmc.why}).`);
      return fail(`${bmc.address} is unreachable: ${bmc.why}.`, 'Check its cable, VLAN and address.');
    },
  },
];
