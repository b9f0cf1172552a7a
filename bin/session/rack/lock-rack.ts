import { Fault } from '../../../core/fault.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import type { World } from '../world.ts';

type Lock = Awaited<ReturnType<World['lock']>>;

/** It ends what it does at once; a machine that is being answered may take a while. */
const patience = minutes(1);

/** Names the process that is the agent of a rack: only that one is ever told to leave. */
const markIn = (stateDirectory: string) => `${stateDirectory}/agent.pid`;

/**
 * Makes this process the one that works on a rack. `rackwright agent` steps aside for it, and comes back by itself; whoever else is there is the fault
 * `platform/held-by-another`.
 */
export async function lockRack(stateDirectory: string, world: World): Promise<Lock> {
  const since = world.clock.monotonic();
  for (let isTold = false; ; ) {
    try {
      return await world.lock(stateDirectory);
    } catch (thrown) {
      const isHeld = thrown instanceof Fault && thrown.code === 'platform/held-by-another';
      if (!isHeld || world.clock.monotonic() - since > patience) throw thrown;
      const pid = await world.writerOf(stateDirectory);
      const agent = await world.files.readText(markIn(stateDirectory));
      // It may have left since.
      if (pid !== undefined && String(pid) !== agent) throw thrown;
      if (!isTold && pid !== undefined) {
        isTold = true;
        const { giveOrder } = await import('../../../rack/control/orders.ts');
        await giveOrder(stateDirectory, { order: 'abort' }, world);
      }
      await world.clock.sleep(seconds(0.5));
    }
  }
}

/** The same for the agent itself, which waits for others and sends nobody away. */
export async function lockAsAgent(stateDirectory: string, world: World): Promise<Lock> {
  const lock = await world.lock(stateDirectory);
  const own = await world.writerOf(stateDirectory);
  await world.files.writeAtomically(markIn(stateDirectory), String(own), 0o600);
  return lock;
}

/** The process that changes a rack now; the agent changes nothing, and does not count. */
export async function workerOn(stateDirectory: string, world: World): Promise<number | undefined> {
  const pid = await world.writerOf(stateDirectory);
  return String(pid) === (await world.files.readText(markIn(stateDirectory))) ? undefined : pid;
}
