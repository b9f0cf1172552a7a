import { type Instance, type RenderOptions, render } from 'ink';
import { createRef } from 'react';
import type { KeyPress } from '../pages/keys/key-press.ts';
import type { InputStream } from '../renderers/prompt-line.ts';
import { renderTone } from './render-tone.ts';
import { type History, Screen } from './screen.tsx';
import type { Row, Segment } from './screen-row.ts';
import type { TerminalOutput } from './terminal-output.ts';

export interface LiveScreen {
  /** Appends the lines above the live area and redraws the rows in place. Resolves when both are written. */
  paint(rows: readonly Row[], lines?: readonly Segment[]): Promise<void>;
  /** Erases the live area and closes. Finished lines stay. */
  clear(): Promise<void>;
  /** Closes and leaves the last frame on the terminal. */
  close(): Promise<void>;
}

interface ScreenOptions {
  readonly input: InputStream;
  readonly hasColour: boolean;
  /** If absent, Ink does not read input and Ctrl-C remains a signal. */
  readonly onKey: ((key: KeyPress) => void) | undefined;
  /**
   * Use the alternate screen, which restores the terminal on exit and has no finished lines. Otherwise the normal
   * screen is used, which keeps scrollback and works on a serial console.
   */
  readonly isAlone: boolean;
}

/** Mounts Ink on the terminal. It redraws only what changed, only when `paint` is called, and handles no signals. */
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
    // The caller of `paint` controls the frame rate.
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
