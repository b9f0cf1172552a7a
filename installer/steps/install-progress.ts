import { Fault } from '../../core/fault.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { ActivityLog, type TalosClient } from '../../talos/index.ts';

/** Follows a machine's log during its install, for progress and for the last lines before a failure. */
export interface InstallProgress {
  /** Starts following the log in the background, once per boot, and returns what has been read so far. */
  follow(observation: TalosObservation): ActivityLog;
  /** The log of the boot that was followed last. */
  readonly heard: ActivityLog;
  /** The last lines before the install failed or, if that boot was not followed, those of the next boot. */
  lastWords(observation: TalosObservation, signal: AbortSignal): Promise<readonly string[]>;
}

export interface InstallProgressOptions {
  /** Connects with the cluster credentials, or to the observed machine in maintenance mode. */
  readonly connect: (observation: TalosObservation) => Promise<Pick<TalosClient, 'dmesg' | 'close'> | undefined>;
}

/**
 * Follows the kernel log of an installing machine. From Talos 1.13, a control plane accepts authenticated clients
 * during the install. 1.11 and 1.12 are unreachable until they reboot, as is every worker until a control plane has
 * signed its certificate. The reboot after a failed install clears the log, so it is captured while it is available.
 */
export function installProgress({ connect }: InstallProgressOptions): InstallProgress {
  let followed: string | undefined;
  let heard = new ActivityLog();

  const listen = async (observation: TalosObservation, log: ActivityLog) => {
    const client = await connect(observation);
    if (client === undefined) return;
    try {
      await log.listen(client.dmesg({ follow: true }));
    } finally {
      client.close();
    }
  };

  return {
    follow(observation) {
      if (observation.mode === 'configured' && followed !== observation.bootMark) {
        followed = observation.bootMark;
        heard = new ActivityLog();
        // The stream ends with an error at the reboot that follows every install. Missing log lines are acceptable.
        void listen(observation, heard).catch(() => undefined);
      }
      return heard;
    },
    get heard() {
      return heard;
    },
    async lastWords(observation, signal) {
      if (heard.lastWords.length > 0) return heard.lastWords;
      const client = await connect(observation).catch(() => undefined);
      if (client === undefined) return [];
      const log = new ActivityLog();
      try {
        await log.listen(client.dmesg({}, { signal }));
        return log.lastWords;
      } catch (thrown) {
        // Talos before 1.13 provides no log in maintenance mode.
        if (thrown instanceof Fault) return [];
        throw thrown;
      } finally {
        client.close();
      }
    },
  };
}
