import { Fault } from '../../../core/fault.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import type { World } from '../world.ts';

type Lock = Awaited<ReturnType<World['lock']>>;

/** How long to wait for the agent to release the lock. It stops at once, but a boot in progress may take a while. */
const agentYieldTimeout = minutes(1);

/** The file with the agent's PID. Only that process is ever asked to release the lock. */
const agentPidPath = (stateDirectory: string) => `${stateDirectory}/agent.pid`;

/**
 * Acquires the rack lock. `rackwright agent` is asked to yield and resumes on its own afterwards; any other holder
 * causes `platform/held-by-another`.
 */
export async function lockRack(stateDirectory: string, world: World): Promise<Lock> {
  const since = world.clock.monotonic();
  for (let isYieldRequested = false; ; ) {
    try {
      return await world.lock(stateDirectory);
    } catch (thrown) {
      const isHeld = thrown instanceof Fault && thrown.code === 'platform/held-by-another';
      if (!isHeld || world.clock.monotonic() - since > agentYieldTimeout) throw thrown;
      const pid = await world.writerOf(stateDirectory);
      const agent = await world.files.readText(agentPidPath(stateDirectory));
      // The holder may have exited in the meantime.
      if (pid !== undefined && String(pid) !== agent) throw thrown;
      if (!isYieldRequested && pid !== undefined) {
        isYieldRequested = true;
        const { issueControlRequest } = await import('../../../rack/control/control-requests.ts');
        await issueControlRequest(stateDirectory, { order: 'abort' }, world);
      }
      await world.clock.sleep(seconds(0.5));
    }
  }
}

/** Acquires the rack lock for the agent, which never preempts another holder. */
export async function lockAsAgent(stateDirectory: string, world: World): Promise<Lock> {
  const lock = await world.lock(stateDirectory);
  const own = await world.writerOf(stateDirectory);
  await world.files.writeAtomically(agentPidPath(stateDirectory), String(own), 0o600);
  return lock;
}

/** Returns the PID of the process that is changing the rack. The agent changes nothing and is ignored. */
export async function activeRunPid(stateDirectory: string, world: World): Promise<number | undefined> {
  const pid = await world.writerOf(stateDirectory);
  return String(pid) === (await world.files.readText(agentPidPath(stateDirectory))) ? undefined : pid;
}
