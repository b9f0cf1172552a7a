import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { RemovedMachine } from '../../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { readMacs } from '../../../talos/index.ts';
import { unneededGates, whereRuns } from './find-returned.ts';

/** An address that two machines have goes to and fro. */
const silentSpan: Millis = minutes(1);

/** A removed machine answers no more. It is never wiped by this: its address may lead to its successor at any moment. `like`: any entry, for its own may be gone. */
export function shutDownReturned(rack: OpenRack, removed: RemovedMachine, like: MachineSpec): Step {
  const { clock } = rack.ports;
  const { name, macs } = removed;
  let silentSince: Millis | undefined;
  let isTold = false;
  return defineStep<string>({
    id: `shut-down-removed/${name}`,
    title: `The removed ${name} (${macs.join(' ')}) shuts down`,
    after: [],
    timeout: minutes(10),
    gates: unneededGates(rack, removed),
    async check(_past, signal) {
      const address = await whereRuns(rack, removed, signal);
      if (address !== undefined) {
        silentSince = undefined;
        return isTold ? blocked('shuts down') : todo(`runs at ${address}`, { found: address });
      }
      if (!isTold) return blocked('was not told yet, and does not answer now: switch it off by hand');
      silentSince ??= clock.monotonic();
      return clock.monotonic() - silentSince < silentSpan ? blocked('is listened to for a minute') : done;
    },
    apply: (address, signal) =>
      rack.cluster.talos({ ...like, address }, async (client) => {
        if (!(await readMacs(client, { signal })).some((mac) => macs.includes(mac))) return;
        // It would cordon and drain the node of its name, which is its successor.
        await client.shutdown({ withoutDrain: true }, { signal });
        isTold = true;
      }),
  });
}
