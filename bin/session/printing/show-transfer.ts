import type { OnBytes } from '../../../installer/bundle/archive/verify-bundle.ts';
import { renderBytes } from '../../../ui/text/render-bytes.ts';
import type { World } from '../world.ts';
import { ProgressLine } from './progress-line.ts';

/** Puts a title on the command's progress line. The returned function adds the bytes done, the rate and the time left. */
export function showTransfer({ talk, clock }: Pick<World, 'talk' | 'clock'>, title: string): OnBytes {
  const line = ProgressLine.of({ talk });
  if (line === undefined) return () => undefined;
  line.activity = title;
  // The rate counts from the first report, which may include what an earlier run has downloaded.
  let first: { readonly at: number; readonly bytes: number } | undefined;
  return (done, total) => {
    const now = clock.monotonic();
    first ??= { at: now, bytes: done };
    if (done === first.bytes || now === first.at) return;
    const perSecond = ((done - first.bytes) * 1000) / (now - first.at);
    const left = Math.ceil((total - done) / perSecond);
    const time = left < 120 ? `${left} s` : `${Math.round(left / 60)} min`;
    line.activity = `${title}: ${renderBytes(done)} of ${renderBytes(total)}, ${renderBytes(Math.round(perSecond))}/s, ${time} left`;
  };
}
