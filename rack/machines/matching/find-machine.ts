import { type Fault, faultFrom } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Rack } from '../../../core/machines/rack.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { machineHeld, machineUnreachable } from '../machine-faults.ts';
import { withoutVip } from '../without-vip.ts';
import { matchesEntry, resolveMachine } from './resolve-machines.ts';

/** Inspects the machine at an address. */
export type InspectAddress = (address: string, signal: AbortSignal) => Promise<TalosObservation>;
/**
 * Inspects the machine of an entry. Faults: `installer/machine-held`, and `installer/no-answer`, which is a timeout
 * if no control plane could proxy the request.
 */
export type FindMachine = (entry: MachineSpec, signal: AbortSignal) => Promise<TalosObservation>;

/**
 * Queries a machine at its last known and its configured address in parallel. Accepts only a response with the
 * machine's identity, because another machine may hold the address.
 */
export function machineFinder({
  spec,
  rack,
  inspect,
}: {
  spec: RackSpec;
  rack: () => Rack;
  inspect: InspectAddress;
}): FindMachine {
  return async (entry, signal) => {
    const seen = resolveMachine(entry, spec, rack());
    if (seen.kind === 'held') throw machineHeld({ name: entry.name, reason: seen.reason });
    const { address: last, talos } = seen.kind === 'found' ? seen.machine : {};
    const addresses = new Set([
      ...withoutVip(
        [last, talos?.address].filter((one) => one !== undefined),
        spec,
      ),
      entry.address,
    ]);
    const bugs: Fault[] = [];
    const unreachable: string[] = [];
    const reasons: string[] = [];
    const codes = new Set<string>();
    const answers = [...addresses].map(async (address) => {
      const observation = await inspect(address, signal).catch((thrown: unknown) => {
        const fault = faultFrom(thrown);
        codes.add(fault.code);
        if (fault.kind === 'bug') bugs.push(fault);
        else if (fault.code === 'talos/unreachable') unreachable.push(address);
        else reasons.push(fault.message);
        throw fault;
      });
      const macs = observation.links.filter((link) => link.isPhysical).map((link) => link.mac);
      if (!matchesEntry(entry, { macs, ...(observation.uuid === undefined ? {} : { uuid: observation.uuid }) })) {
        reasons.push(`a different machine (${macs.join(' ')}) responds at ${address}`);
        throw machineUnreachable({ name: entry.name, silent: unreachable, reasons });
      }
      return observation;
    });
    const first = await Promise.any(answers).catch((thrown: unknown) => {
      if (bugs[0] !== undefined) throw bugs[0];
      throw machineUnreachable(
        { name: entry.name, silent: unreachable.toSorted(), reasons: reasons.toSorted() },
        { cause: thrown, isTimeout: codes.has('talos/proxy-failed') },
      );
    });
    // The reads may have revealed two responders, or that the other one is authenticated by the cluster PKI.
    const now = resolveMachine(entry, spec, rack());
    if (now.kind === 'held') throw machineHeld({ name: entry.name, reason: now.reason });
    const known = now.kind === 'found' ? now.machine.talos : undefined;
    return known?.mode === 'configured' ? known : first;
  };
}
