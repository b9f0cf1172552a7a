import type { Millis } from '../../core/values/millis.ts';
import { promptLine } from '../renderers/prompt-line.ts';
import type { RendererOptions } from '../renderers/renderer.ts';
import { openSink } from '../renderers/sink.ts';
import type { LiveScreen } from '../screen/open-screen.tsx';
import { releaseInput } from '../screen/release-input.ts';
import { TerminalOutput } from '../screen/terminal-output.ts';
import { printable } from '../text/printable.ts';
import { renderPage, rowsOnPage } from './frame/render-page.ts';
import type { KeyPress } from './keys/key-press.ts';
import { joinWords } from './keys/split-words.ts';
import type { Navigation } from './navigation.ts';
import type { RackFacts } from './rack-facts.ts';

/** The terminal while the TUI is open. */
export interface PagesTerminal {
  /** The number of table rows that currently fit. */
  rowsOnPage(): number;
  /** Resolves when the frame has been transmitted, so that key responses do not queue behind stale frames. */
  draw(browser: Navigation, facts: RackFacts, now: Millis): Promise<void>;
  /** Suspends the TUI while `work` runs the command, and restores it once the user has acknowledged the result. */
  lend(words: readonly string[], work: () => Promise<string>): Promise<void>;
  close(): Promise<void>;
}

export async function openTerminal(
  options: Omit<RendererOptions, 'err'>,
  onKey: (key: KeyPress) => void,
  signal: AbortSignal,
): Promise<PagesTerminal> {
  const { out, input } = options;
  const sink = openSink(out);
  const terminal = new TerminalOutput(out, sink, {});
  const { openScreen } = await import('../screen/open-screen.tsx');
  const open = (): LiveScreen => openScreen(terminal, { ...options, onKey, isAlone: true });
  let screen = open();
  return {
    rowsOnPage: () => rowsOnPage(terminal),
    draw: async (browser, facts, now) => {
      await screen.paint(renderPage(browser, facts, terminal, now, options));
      const onLine = terminal.takeLineTime(options);
      if (onLine > 0) await options.clock.sleep(onLine, signal);
    },
    lend: async (words, work) => {
      await screen.close();
      await releaseInput(input);
      sink.write(`${printable(joinWords(['rackwright', ...words]), options)}\n`);
      const end = await work();
      await promptLine(`\n${end} Press Enter to return to the TUI.`, { input, sink }, signal);
      await releaseInput(input);
      screen = open();
    },
    close: async () => {
      await screen.close();
      terminal.destroy();
      await sink.flush();
    },
  };
}
