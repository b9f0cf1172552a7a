import { faultFrom } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import type { Reading } from '../../ui/pages/index.ts';

const maxLines = 40;
const retryDelay = seconds(5);

/**
 * Reports the tail of a log on every new line until the signal aborts. A reboot ends the stream; the last lines are
 * then kept, with the reason, until the new log starts.
 */
export async function followKernel(
  read: (onLine: (line: string) => void) => Promise<void>,
  report: (reading: Reading<readonly string[]>) => void,
  clock: Pick<Clock, 'sleep'>,
  signal: AbortSignal,
): Promise<void> {
  const reportUnlessAborted: typeof report = (reading) => (signal.aborted ? undefined : report(reading));
  let value: readonly string[] = [];
  while (!signal.aborted) {
    let lines: readonly string[] = [];
    const why = await read((line) => {
      value = lines = [...lines, line].slice(-maxLines);
      reportUnlessAborted({ value });
    }).then(
      () => 'the machine closed the connection',
      (thrown: unknown) => faultFrom(thrown).message,
    );
    reportUnlessAborted({ value, problem: `Log stream interrupted: ${why}` });
    await clock.sleep(retryDelay, signal);
  }
}
