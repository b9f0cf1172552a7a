import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setImmediate as turn } from 'node:timers/promises';
import type { Clock } from '../../core/ports.ts';
import { millis } from '../../core/values/millis.ts';
import { SteppedClock } from './stepped-clock.ts';
import { systemClock } from './system-clock.ts';

/**
 * A clock shared by a simulated rack and the commands that run against it in child processes. It advances in steps,
 * each taken only after every process has had an event loop turn. A busy host therefore slows time itself, and never
 * makes a machine, network or command appear slow.
 */
export interface SharedTime {
  readonly clock: Clock;
  /**
   * Makes time wait for this process, including during its startup. The process needs an IPC channel and must call
   * `followTime`.
   */
  join(command: ChildProcess): void;
  /** Resolves when time has stopped advancing. */
  close(): Promise<void>;
}

/** Real time, for benchmarks: neither real machines nor a command's clock pause while the command computes. */
export const realTime: SharedTime = {
  clock: systemClock,
  join: (command) => void command.once('message', () => command.send({})),
  close: async () => undefined,
};

/** The minimum real time per step, which gives file and crypto work outside the event loop time to progress. */
const stepEvery = millis(4);

/** `speed` is the maximum ratio of simulated time to real time. */
export function shareTime({ speed }: { readonly speed: number }): SharedTime {
  if (!(speed > 0)) throw new RangeError(`time cannot run at speed ${speed}`);
  const clock = new SteppedClock(systemClock);
  const followers = new Set<{ step(at: number): Promise<void> }>();
  const end = new AbortController();
  const span = stepEvery * speed;

  const run = async () => {
    for (let at: number = span; !end.signal.aborted; at += span) {
      await systemClock.sleep(stepEvery, end.signal);
      clock.stepTo(millis(at));
      await turn();
      await Promise.all([...followers].map((follower) => follower.step(at)));
    }
  };
  const running = run();
  return {
    clock,
    join(command) {
      let answered = Promise.withResolvers<undefined>();
      command.on('message', () => answered.resolve(undefined));
      const hello = answered.promise;
      const gone = Promise.race([once(command, 'exit'), once(command, 'disconnect')]);
      const follower = {
        async step(at: number) {
          await Promise.race([hello, gone]);
          if (!command.connected) return;
          answered = Promise.withResolvers();
          // Ignore the send error if the process was just killed.
          command.send({ at }, () => undefined);
          await Promise.race([answered.promise, gone]);
        },
      };
      followers.add(follower);
      void gone.finally(() => followers.delete(follower));
    },
    async close() {
      end.abort();
      await running;
    },
  };
}
