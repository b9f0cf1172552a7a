import { type Instance, type RenderOptions, render } from 'ink';
import { createRef } from 'react';
import type { KeyPress } from '../pages/keys/key-press.ts';
import type { InputStream } from '../renderers/ask-line.ts';
import { renderTone } from './render-tone.ts';
import { type History, Screen } from './screen.tsx';
import type { Row, Segment } from './screen-row.ts';
import type { TerminalOutput } from './terminal-output.ts';

export interface LiveScreen {
  /** Adds the lines above the live part and draws the rows in its place; resolves when both were written. */
  paint(rows: readonly Row[], lines?: readonly Segment[]): Promise<void>;
  /** Takes the live part off the terminal and ends. What was finished stays. */
  clear(): Promise<void>;
  /** Ends; the last live part stays where it is. */
  close(): Promise<void>;
}

interface ScreenOptions {
  readonly input: InputStream;
  readonly hasColour: boolean;
  /** Without it Ink never touches the input: Ctrl-C stays a signal. */
  readonly onKey: ((key: KeyPress) => void) | undefined;
  /**
   * On a screen of its own, which leaves what stood on the terminal as it was; nothing is finished there. Else on the normal one, so
   * that the history can be scrolled and a serial console can show it.
   */
  readonly isAlone: boolean;
}

/** Ink on this terminal. It draws only what has changed, and as often as it is told to; signals are not for it to take. */
export function openScreen(terminal: TerminalOutput, { input, hasColour, onKey, isAlone }: ScreenOptions): LiveScreen {
  const history = createRef<History>();
  let ink: Instance | undefined;
  const options: RenderOptions = {
    stdout: terminal,
    stderr: terminal,
    stdin: input,
    exitOnCtrlC: false,
    patchConsole: false,
    interactive: true,
    incrementalRendering: true,
    // Whoever calls paint sets the pace.
    maxFps: 1000,
    alternateScreen: isAlone,
  };
  const end = async () => {
    ink?.unmount();
    await ink?.waitUntilExit();
  };
  return {
    paint: async (rows, lines = []) => {
      const screen = <Screen history={history} rows={rows} terminal={terminal} hasColour={hasColour} onKey={onKey} />;
      if (ink === undefined) ink = render(screen, options);
      else ink.rerender(screen);
      await ink.waitUntilRenderFlush();
      const finished = lines.map(({ text, tone }) => `${renderTone(text, hasColour ? tone : undefined)}\n`);
      if (finished.length > 0) history.current?.write(finished.join(''));
    },
    clear: async () => {
      ink?.clear();
      await end();
    },
    close: end,
  };
}
