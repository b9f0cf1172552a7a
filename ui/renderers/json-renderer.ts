import { renderPlan } from '../reports/render-plan.ts';
import { confirmPlan } from './confirm-plan.ts';
import { renderJson } from './render-json.ts';
import type { Renderer, RendererOptions } from './renderer.ts';
import { openSink } from './sink.ts';

/** Writes every event to stdout as NDJSON, and nothing else. Prompts go to stderr. */
export function createJsonRenderer({ out, err, input }: Pick<RendererOptions, 'out' | 'err' | 'input'>): Renderer {
  const data = openSink(out);
  const messages = openSink(err);
  let isClosed = false;
  return {
    show: (event) => {
      if (!isClosed) data.write(`${renderJson(event)}\n`);
    },
    confirmPlan: (plan, options, signal) => {
      if (input.isTTY === true) messages.write(`${renderPlan(plan)}\n`);
      return confirmPlan(plan, options, { input, sink: messages }, signal);
    },
    close: async () => {
      isClosed = true;
      await Promise.all([data.flush(), messages.flush()]);
    },
  };
}
