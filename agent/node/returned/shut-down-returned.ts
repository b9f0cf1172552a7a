import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { RemovedMachine } from '../../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { readMacs } from '../../../talos/index.ts';
import { findRunningAddress, notAMemberGates } from './find-returned.ts';

/** How long it must stay unreachable. An address that two machines use flaps between them. */
const unreachablePeriod: Millis = minutes(1);

/**
 * Step that shuts down a removed machine. It is never wiped here, because its address may reach the replacement at any
 * moment. `like` can be any entry, since the machine's own may be gone.
 */
export function shutDownReturned(rack: OpenRack, removed: RemovedMachine, like: MachineSpec): Step {
  const { clock } = rack.ports;
  const { name, macs } = removed;
  let unreachableSince: Millis | undefined;
  let isRequested = false;
  return defineStep<string>({
    id: `shut-down-removed/${name}`,
    title: `Shut down the removed ${name} (${macs.join(' ')})`,
    after: [],
    timeout: minutes(10),
    gates: notAMemberGates(rack, removed),
    async check(_past, signal) {
      const address = await findRunningAddress(rack, removed, signal);
      if (address !== undefined) {
        unreachableSince = undefined;
        return isRequested ? blocked('is shutting down') : todo(`is running at ${address}`, { found: address });
      }
      if (!isRequested) return blocked('became unreachable before the shutdown request: power it off manually');
      unreachableSince ??= clock.monotonic();
      return clock.monotonic() - unreachableSince < unreachablePeriod
        ? blocked('is unreachable; watching for 1 minute')
        : done;
    },
    apply: (address, signal) =>
      rack.cluster.talos({ ...like, address }, async (client) => {
        if (!(await readMacs(client, { signal })).some((mac) => macs.includes(mac))) return;
        // Talos would cordon and drain the Node with its name, which is now the replacement.
        await client.shutdown({ withoutDrain: true }, { signal });
        isRequested = true;
      }),
  });
}
