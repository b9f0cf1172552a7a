import { describe, expect, it } from 'vitest';
import { chooseRenderer } from './choose-renderer.ts';

const terminal = { isTty: true, noTui: false, env: { TERM: 'xterm-256color', LANG: 'en_US.UTF-8' } };
const withEnv = (env: Record<string, string>) => chooseRenderer({ ...terminal, env: { ...terminal.env, ...env } });

describe('chooseRenderer', () => {
  it('selects the coloured TUI on a terminal', () => {
    expect(chooseRenderer(terminal)).toEqual({ kind: 'screen', hasColour: true, isUtf8: true });
  });

  it('selects plain lines without colour for a pipe', () => {
    expect(chooseRenderer({ ...terminal, isTty: false })).toMatchObject({ kind: 'plain', hasColour: false });
  });

  it('selects JSON when requested, even on a terminal', () => {
    expect(chooseRenderer({ ...terminal, output: 'json' })).toMatchObject({ kind: 'json', hasColour: false });
  });

  it('selects plain lines for --no-tui, screen readers, CI and dumb terminals', () => {
    expect(chooseRenderer({ ...terminal, noTui: true }).kind).toBe('plain');
    expect(withEnv({ INK_SCREEN_READER: 'true' }).kind).toBe('plain');
    expect(withEnv({ CI: 'true' }).kind).toBe('plain');
    expect(withEnv({ TERM: 'dumb' }).kind).toBe('plain');
    expect(withEnv({ TERM: '' }).kind).toBe('plain');
  });

  it('disables colour for a non-empty NO_COLOR and keeps the TUI', () => {
    expect(withEnv({ NO_COLOR: '0' })).toMatchObject({ kind: 'screen', hasColour: false });
    expect(withEnv({ NO_COLOR: '' }).hasColour).toBe(true);
  });

  it('reads the locale in POSIX order: LC_ALL, LC_CTYPE, LANG', () => {
    expect(withEnv({ LC_ALL: 'C' }).isUtf8).toBe(false);
    expect(withEnv({ LANG: 'C', LC_CTYPE: 'C.utf8' }).isUtf8).toBe(true);
    expect(chooseRenderer({ ...terminal, env: { TERM: 'xterm' } }).isUtf8).toBe(false);
  });

  it('uses ASCII and a rate limit for a serial terminal', () => {
    expect(withEnv({ TERM: 'vt220' })).toMatchObject({ kind: 'screen', isUtf8: false, bytesPerSecond: 960 });
  });
});
