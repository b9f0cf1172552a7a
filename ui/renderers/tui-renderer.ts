import { type Millis, millis } from '../../core/values/millis.ts';
import type { KeyPress } from '../pages/keys/key-press.ts';
import type { RunPages } from '../pages/run-pages.ts';
import { renderPlan } from '../reports/render-plan.ts';
import { foldView } from '../run/fold-view.ts';
import { emptyView } from '../run/run-view.ts';
import { framePauses } from '../screen/frame-pauses.ts';
import type { LiveScreen } from '../screen/open-screen.tsx';
import { releaseInput } from '../screen/release-input.ts';
import { renderFinished } from '../screen/render-finished.ts';
import type { Segment } from '../screen/screen-row.ts';
import { TerminalOutput } from '../screen/terminal-output.ts';
import { confirmPlan } from './confirm-plan.ts';
import type { Renderer, RendererOptions } from './renderer.ts';
import { openSink } from './sink.ts';

/** Creates the TUI renderer: finished lines scroll above, and the interactive run page is redrawn in place below. */
export function createTuiRenderer(options: RendererOptions): Renderer {
  const { clock, input, onInterrupt } = options;
  const sink = openSink(options.out);
  const terminal = new TerminalOutput(options.out, sink, {
    ...(options.width === undefined ? {} : { columns: options.width }),
    ...(options.height === undefined ? {} : { rows: options.height }),
  });
  const closing = new AbortController();
  let view = emptyView;
  let pending: Segment[] = [];
  let isDirty = false;
  let isPressed = false;
  let drawnSecond = 0;
  let pauses = framePauses(millis(0));
  /** Monotonic time. */
  let nextUpdateAt = 0;
  let screen: LiveScreen | undefined;
  let browser: RunPages | undefined;
  // A terminal hangup during a read must not crash the process.
  if (onInterrupt !== undefined) input.on('error', () => undefined);

  // A prompt has exclusive use of the terminal: frames wait until it is answered.
  let turn: Promise<unknown> = Promise.resolve();
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const result = turn.then(work);
    turn = result.catch(() => undefined);
    return result;
  };

  const now = () => millis(clock.now().getTime());
  const press = (key: KeyPress): void => {
    if ('name' in key && key.name === 'interrupt') onInterrupt?.();
    else browser?.press(key, view, now(), terminal);
    isDirty = true;
    isPressed = true;
  };

  const paint = async (): Promise<void> => {
    isDirty = false;
    isPressed = false;
    drawnSecond = secondOf(now());
    const lines = pending;
    pending = [];
    // Load the pages and Ink lazily, so that runs without a terminal do not pay for them.
    browser ??= new (await import('../pages/run-pages.ts')).RunPages(options);
    const onKey = onInterrupt === undefined ? undefined : press;
    screen ??= (await import('../screen/open-screen.tsx')).openScreen(terminal, { ...options, onKey, isAlone: false });
    const isStill = onKey === undefined || closing.signal.aborted;
    const startedAt = clock.monotonic();
    await screen.paint(browser.render(view, now(), terminal, isStill), lines);
    pauses = framePauses(millis(clock.monotonic() - startedAt));
    nextUpdateAt = startedAt + pauses.beforeUpdate;
  };

  const draw = async (): Promise<void> => {
    while (!closing.signal.aborted) {
      const isStale =
        screen !== undefined && view.outcome === undefined && secondOf(clock.now().getTime()) !== drawnSecond;
      if (isPressed || ((isDirty || isStale) && clock.monotonic() >= nextUpdateAt)) await inTurn(paint);
      await clock.sleep(millis(Math.max(pauses.beforeKey, terminal.takeLineTime(options))), closing.signal);
    }
  };
  const drawing = draw();
  // `close` rethrows a drawing error. Until then it must not crash the process.
  drawing.catch(() => undefined);

  return {
    show: (event) => {
      if (closing.signal.aborted) return;
      pending.push(...renderFinished(event, view, { ...options, width: terminal.columns - 1 }));
      view = foldView(view, event);
      isDirty = true;
    },
    confirmPlan: (plan, confirmation, signal) =>
      inTurn(async () => {
        const wasShown = view.plan?.digest === plan.digest;
        if (!wasShown) pending.push(...renderPlan(plan).split('\n').map(asLine));
        await paint();
        await screen?.clear();
        screen = undefined;
        if (onInterrupt !== undefined) await releaseInput(input);
        return confirmPlan(plan, confirmation, { input, sink }, AbortSignal.any([signal, closing.signal]));
      }),
    close: async () => {
      closing.abort();
      await inTurn(async () => {
        // Draw a final frame without key hints.
        if (isDirty || (screen !== undefined && onInterrupt !== undefined)) await paint();
        await screen?.close();
      });
      terminal.destroy();
      await drawing;
      await sink.flush();
    },
  };
}

const asLine = (text: string) => ({ text });
const secondOf = (now: number | Millis): number => Math.floor(now / 1000);
