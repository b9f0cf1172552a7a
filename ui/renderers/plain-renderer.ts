import { renderPlan } from '../reports/render-plan.ts';
import { describeEvent } from '../run/describe-event.ts';
import { foldView } from '../run/fold-view.ts';
import { emptyView } from '../run/run-view.ts';
import { confirmPlan } from './confirm-plan.ts';
import { renderPlain } from './render-plain.ts';
import type { Renderer, RendererOptions } from './renderer.ts';
import { openSink } from './sink.ts';

/** Prints one line per notable event to stdout, or to stderr for a fault. */
export function createPlainRenderer(options: Pick<RendererOptions, 'out' | 'err' | 'input' | 'isUtf8'>): Renderer {
  const { out, input } = options;
  const lines = openSink(out);
  const faults = openSink(options.err);
  let view = emptyView;
  let isClosed = false;
  return {
    show: (event) => {
      if (isClosed) return;
      const line = renderPlain(event, view, options);
      const isFault = describeEvent(event, view)?.isFault === true;
      if (line !== undefined) (isFault ? faults : lines).write(`${line}\n`);
      view = foldView(view, event);
    },
    confirmPlan: (plan, asked, signal) => {
      if (view.plan?.digest !== plan.digest) lines.write(`${renderPlan(plan)}\n`);
      // If stdout is redirected, prompt on stderr so that the user sees it.
      return confirmPlan(plan, asked, { input, sink: out.isTTY === true ? lines : faults }, signal);
    },
    close: async () => {
      isClosed = true;
      await Promise.all([lines.flush(), faults.flush()]);
    },
  };
}
