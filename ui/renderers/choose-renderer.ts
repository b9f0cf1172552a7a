import type { TerminalStyle } from '../text/terminal-style.ts';

/** The renderer that displays a run. */
export type RendererKind = 'screen' | 'plain' | 'json';

export interface RendererPreferences {
  /** Standard output is a terminal. */
  readonly isTty: boolean;
  /** The value of -o, if given. */
  readonly output?: string;
  readonly noTui: boolean;
  /** The process environment. TERM, CI, NO_COLOR, INK_SCREEN_READER, LC_ALL, LC_CTYPE and LANG are read. */
  readonly env: Readonly<Record<string, string | undefined>>;
}

/**
 * Selects the renderer and terminal options. The TUI needs an interactive terminal with cursor movement. NO_COLOR
 * follows no-color.org (any non-empty value). Terminals that predate UTF-8 (vt100, vt220, as serial consoles report)
 * get ASCII regardless of the locale, limited to 9600 baud.
 */
export function chooseRenderer({
  isTty,
  output,
  noTui,
  env,
}: RendererPreferences): { readonly kind: RendererKind; readonly bytesPerSecond?: number } & TerminalStyle {
  const isSet = (name: string) => (env[name] ?? '') !== '';
  const term = env['TERM'] ?? '';
  const isDumb = term === '' || term === 'dumb';
  const isSerial = /^vt\d/.test(term);
  const isCi = isSet('CI') && env['CI'] !== 'false';
  // Ink's own setting. A screen reader would read redrawn content again every second.
  const isReadAloud = env['INK_SCREEN_READER'] === 'true';
  const locale = ['LC_ALL', 'LC_CTYPE', 'LANG'].map((name) => env[name] ?? '').find((value) => value !== '') ?? '';
  const plainOrScreen = isTty && !isDumb && !isCi && !noTui && !isReadAloud ? 'screen' : 'plain';
  return {
    kind: output === 'json' ? 'json' : plainOrScreen,
    hasColour: output !== 'json' && isTty && !isDumb && !isSet('NO_COLOR'),
    isUtf8: /utf-?8/i.test(locale) && !isSerial,
    ...(isSerial ? { bytesPerSecond: 960 } : {}),
  };
}
