import { faultFrom } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import type { Reading } from '../../ui/pages/index.ts';

const keptLines = 40;
const beforeNextTry = seconds(5);

/**
 * Tells the last lines of a log whenever there is a new one, until the signal aborts. A machine that boots ends its log: the lines stay,
 * with the reason, until it tells a new one from its beginning.
 */
export async function followKernel(
  read: (onLine: (line: string) => void) => Promise<void>,
  tell: (reading: Reading<readonly string[]>) => void,
  clock: Pick<Clock, 'sleep'>,
  signal: AbortSignal,
): Promise<void> {
  const tellWhileWanted: typeof tell = (reading) => (signal.aborted ? undefined : tell(reading));
  let value: readonly string[] = [];
  while (!signal.aborted) {
    let lines: readonly string[] = [];
    const why = await read((line) => {
      value = lines = [...lines, line].slice(-keptLines);
      tellWhileWanted({ value });
    }).then(
      () => 'the machine has ended it',
      (thrown: unknown) => faultFrom(thrown).message,
    );
    tellWhileWanted({ value, problem: `Nothing comes now: ${why}` });
    await clock.sleep(beforeNextTry, signal);
  }
}
