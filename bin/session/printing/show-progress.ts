import { type OnProgress, type Progress, trackProgress } from '../../../core/progress.ts';
import { millis, seconds } from '../../../core/values/millis.ts';
import { chooseRenderer } from '../../../ui/index.ts';
import type { World } from '../world.ts';

const eraseLine = '\r\u001B[K';

/**
 * Shows the progress of slow work on standard error, if that is a terminal or `--verbose` is set. A terminal with
 * cursor movement gets one line, which is erased at the end.
 */
export async function showProgress<T>(
  { err, env, talk, clock }: Pick<World, 'err' | 'env' | 'talk' | 'clock'>,
  title: string,
  work: (onProgress?: OnProgress) => Promise<T>,
): Promise<T> {
  const isTty = err.isTTY === true;
  if (talk.quiet === true || !(isTty || talk.verbose === true)) return work();
  const canRedraw = chooseRenderer({ isTty, noTui: false, env }).kind === 'screen';
  let ending = '';
  const show = (progress?: Progress) => {
    const line = progress === undefined ? `${title}...` : `${title}: ${progress.done} of ${progress.total}`;
    err.write(canRedraw ? `${eraseLine}${line}` : `${line}\n`);
    if (canRedraw) ending = eraseLine;
  };
  return trackProgress(work, { clock, every: canRedraw ? millis(250) : seconds(5), show }).finally(() => {
    if (ending !== '') err.write(ending);
  });
}
