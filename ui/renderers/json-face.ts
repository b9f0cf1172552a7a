import { renderPlan } from '../answers/render-plan.ts';
import { askToWrite } from './ask-to-write.ts';
import type { Face, FaceOptions } from './face.ts';
import { renderJson } from './render-json.ts';
import { openSink } from './sink.ts';

/** Writes every event to stdout as NDJSON, and nothing else. Prompts go to stderr. */
export function createJsonFace({ out, err, input }: Pick<FaceOptions, 'out' | 'err' | 'input'>): Face {
  const data = openSink(out);
  const messages = openSink(err);
  let isClosed = false;
  return {
    show: (event) => {
      if (!isClosed) data.write(`${renderJson(event)}\n`);
    },
    askToWrite: (plan, options, signal) => {
      if (input.isTTY === true) messages.write(`${renderPlan(plan)}\n`);
      return askToWrite(plan, options, { input, sink: messages }, signal);
    },
    close: async () => {
      isClosed = true;
      await Promise.all([data.flush(), messages.flush()]);
    },
  };
}
