import { describe, expect, it } from 'vitest';
import { seconds } from '../../core/values/millis.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { handleInterrupts } from './handle-interrupts.ts';

describe('handleInterrupts', () => {
  it('pauses on the first interrupt, stops on the second and exits on the third', () => {
    let interrupt = (_: boolean) => {};
    const output: string[] = [];
    const leaving = handleInterrupts(
      {
        onInterrupt: (callback) => {
          interrupt = callback;
          return () => output.push('forgotten');
        },
        exit: (code) => {
          throw new Error(`exit ${code}`);
        },
        clock: new VirtualClock(),
      },
      () => output.push('first'),
    );
    expect([leaving.pause.aborted, leaving.stop.aborted, output]).toEqual([false, false, []]);
    interrupt(false);
    expect([leaving.pause.aborted, leaving.stop.aborted, output]).toEqual([true, false, ['first']]);
    interrupt(false);
    expect([leaving.pause.aborted, leaving.stop.aborted, output]).toEqual([true, true, ['first']]);
    expect(() => interrupt(false)).toThrow('exit 130');
    leaving.forget();
    expect(output).toEqual(['first', 'forgotten']);
  });

  it('exits within ten seconds of SIGTERM, and stops escalating once the command has ended', async () => {
    const endAfter = async (leavesAfter: number) => {
      const clock = new VirtualClock();
      let order = (_: boolean) => {};
      let exitAt: number | undefined;
      const onInterrupt = (callback: typeof order) => {
        order = callback;
        return () => undefined;
      };
      const exit = () => {
        exitAt ??= clock.monotonic();
        return undefined as never;
      };
      const leaving = handleInterrupts({ clock, onInterrupt, exit }, () => undefined);
      order(true);
      await clock.sleep(seconds(leavesAfter));
      const isStopped = leaving.stop.aborted;
      leaving.forget();
      await clock.sleep(seconds(30));
      return { isStopped, exitAt };
    };
    expect(await endAfter(1)).toEqual({ isStopped: false, exitAt: undefined });
    expect(await endAfter(5)).toEqual({ isStopped: true, exitAt: undefined });
    expect((await endAfter(20)).exitAt).toBeLessThan(10_000);
  });
});
