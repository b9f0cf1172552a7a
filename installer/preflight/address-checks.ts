import { identityMacs } from '../../core/machines/machine.ts';
import { keepsOwnTime } from '../../core/rack-spec/air-gap.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import { fail, type MachineCheck, notReachableYet, pass, unknown } from './check.ts';

const maxClockSkew = 5000;
const warnClockSkew = 1000;

/** Preflight checks of a machine's IP address and clock. */
export const addressChecks: readonly MachineCheck[] = [
  {
    id: 'address-free',
    title: 'its IP address is not in use by another host',
    evaluate: ({ entry, rack, machine, talos, probes: { address } }) => {
      if (machine === undefined || talos === undefined) return notReachableYet(entry.name);
      const hint = `Identify the other host (look up its MAC address on the switch), or give ${entry.name} another address.`;
      const other = [...rack.machines.values()].find(
        (one) => one.id !== machine.id && one.talos?.addresses.some(({ cidr }) => cidr.split('/')[0] === entry.address),
      );
      if (other !== undefined) return fail(`${entry.address} is in use by ${other.macs.join(' ')}.`, hint);
      if (address === undefined || address.kind === 'not-probed')
        return unknown(`${entry.address} was not probed: ${address?.why ?? 'not yet'}.`, hint);
      if (address.kind === 'local') return fail(`${entry.address} is an address of this computer.`, hint);
      if (address.kind === 'unused') return pass(`${entry.address} is not in use.`);
      if (machine.macs.includes(address.mac) || identityMacs(talos).includes(address.mac))
        return pass(`${entry.address} already belongs to this machine.`);
      return fail(`${entry.address} is in use by ${address.mac}, which is not one of its interfaces.`, hint);
    },
  },
  {
    id: 'clock',
    title: 'its clock is correct',
    evaluate: ({ spec, entry, talos, probes: { clock }, now }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      const hint = "Set the machine's clock in its firmware or BMC, or correct the clock of this computer.";
      if (clock?.kind === 'measured') {
        const { aheadOfUs, roundTrip } = clock;
        const message = `Its clock is ${seconds(Math.abs(aheadOfUs))} ${aheadOfUs < 0 ? 'behind' : 'ahead of'} this computer's`;
        const isOff = Math.abs(aheadOfUs) - roundTrip > maxClockSkew;
        if (isOff && keepsOwnTime(spec))
          return unknown(
            `${message}; Talos will correct it from the rack's own time servers.`,
            "Make sure that this computer's clock is the correct one.",
          );
        if (isOff) return fail(`${message}, which is too much for etcd and certificates.`, hint);
        return pass(
          Math.abs(aheadOfUs) > warnClockSkew ? `${message}, which is more than recommended.` : `${message}.`,
        );
      }
      const started = parseTimestamp(talos.bootMark) ?? now;
      if (started - now > maxClockSkew)
        return fail(`Its clock reports a boot time ${seconds(started - now)} in the future.`, hint);
      return unknown(
        `Its clock was not read: ${clock?.why ?? 'not yet'}.`,
        'Talos before v1.13 does not report its clock in maintenance mode.',
      );
    },
  },
  {
    id: 'time-sync',
    title: 'it reaches its NTP server and agrees with it',
    evaluate: ({ entry, talos, probes: { clock } }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      const server = clock?.kind === 'measured' ? clock.itsServer : clock;
      if (server === undefined || 'why' in server)
        return unknown(
          `The offset from its NTP server is unknown: ${server?.why ?? 'not probed yet'}.`,
          'Set network.timeServers to servers that it can reach.',
        );
      const { name, ahead } = server;
      const message = `Its clock is ${seconds(Math.abs(ahead))} ${ahead < 0 ? 'behind' : 'ahead of'} ${name}.`;
      if (Math.abs(ahead) <= maxClockSkew) return pass(message);
      return fail(message, 'Wait for the clock to synchronize, or set it on the machine.');
    },
  },
];

const seconds = (span: number): string => `${(span / 1000).toFixed(1)} s`;
