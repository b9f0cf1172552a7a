import { renderPlan } from '../reports/render-plan.ts';
import { describeEvent } from '../run/describe-event.ts';
import { foldView } from '../run/fold-view.ts';
import { isDetail } from '../run/is-detail.ts';
import { emptyView } from '../run/run-view.ts';
import { confirmPlan } from './confirm-plan.ts';
import { PendingWaits } from './pending-waits.ts';
import { renderPlain, renderPlainLine } from './render-plain.ts';
import type { Renderer, RendererOptions } from './renderer.ts';
import { openSink } from './sink.ts';

/** Prints what changed and what is waited for to stdout, and faults to stderr. If verbose, prints every event at once. */
export function createPlainRenderer(
  options: Pick<RendererOptions, 'out' | 'err' | 'input' | 'isUtf8' | 'clock' | 'isVerbose'>,
): Renderer {
  const { out, input, clock, isVerbose = false } = options;
  const lines = openSink(out);
  const faults = openSink(options.err);
  let view = emptyView;
  let isClosed = false;
  let latestAt = '';
  const waits = new PendingWaits(clock, (text) => lines.write(`${renderPlainLine(latestAt, 'wait', text, options)}\n`));
  return {
    show: (event) => {
      if (isClosed) return;
      latestAt = event.at;
      if (!isVerbose) waits.note(event);
      const isShown = isVerbose || (event.type !== 'step.waiting' && !isDetail(event, view));
      const line = isShown ? renderPlain(event, view, options) : undefined;
      const isFault = line !== undefined && describeEvent(event, view)?.isFault === true;
      if (line !== undefined) (isFault ? faults : lines).write(`${line}\n`);
      view = foldView(view, event);
    },
    confirmPlan: (plan, confirmation, signal) => {
      if (view.plan?.digest !== plan.digest) lines.write(`${renderPlan(plan)}\n`);
      // If stdout is redirected, prompt on stderr so that the user sees it.
      return confirmPlan(plan, confirmation, { input, sink: out.isTTY === true ? lines : faults }, signal);
    },
    close: async () => {
      isClosed = true;
      waits.flush();
      await Promise.all([lines.flush(), faults.flush()]);
    },
  };
}
