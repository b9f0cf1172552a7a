import { defineFault } from '../../core/fault.ts';
import type { Rack } from '../../core/machines/rack.ts';
import { resolveMachine } from '../../rack/machines/matching/resolve-machines.ts';
import { describeRemoval } from '../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';

const joinsCluster = defineFault<{ names: readonly string[] }>('installer/joins-a-cluster', {
  kind: 'operator',
  exitCode: 3,
  title: ({ names }) =>
    `The cluster already exists, and ${names.join(', ')} would join it as ${names.length === 1 ? 'a control plane' : 'control planes'}`,
  state: () => 'Nothing was started.',
  remedy: () =>
    'Run rackwright node add with the same rack file. It adds control planes one at a time, and only while etcd is healthy.',
});

/**
 * Refuses to add control planes to an existing cluster. A full install adds them all at once, which is safe only while
 * etcd has no data.
 */
export function ensureNoneJoins({ memory, options }: Pick<OpenRack, 'memory' | 'options'>): void {
  if (!memory.hasCluster()) return;
  const names = options.rackFile.spec.machines
    .filter(({ name, role }) => role === 'controlplane' && !memory.installOf(name).wasStarted)
    .map(({ name }) => name);
  if (names.length > 0) throw joinsCluster({ names });
}

const machineReturned = defineFault<{ name: string; why: string }>('installer/machine-returned', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `${name} runs from its disk, and ${why}`,
  state: () =>
    'Nothing was started. The machine is no longer an etcd member, and its kubelet may register with Kubernetes again.',
  remedy: ({ name }) => `Power ${name} off, wipe its disk, release it, then run the same command again.`,
});

/** Refuses a removed machine that still runs its old Talos install, which would be mistaken for a finished one. */
export function ensureNoneReturned({ memory, options: { rackFile } }: OpenRack, rack: Rack): void {
  for (const entry of rackFile.spec.machines) {
    const resolution = resolveMachine(entry, rackFile.spec, rack);
    const machine = resolution.kind === 'found' ? resolution.machine : undefined;
    const removed = machine?.talos?.mode === 'configured' ? memory.findRemoved(machine.macs) : undefined;
    if (removed !== undefined) throw machineReturned({ name: entry.name, why: describeRemoval(removed) });
  }
}
