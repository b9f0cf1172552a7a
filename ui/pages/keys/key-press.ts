import type { Browser } from '../browser.ts';

/** A key as it was pressed: a name, or the text that it gives. */
export type KeyName =
  | 'up'
  | 'down'
  | 'page-up'
  | 'page-down'
  | 'home'
  | 'end'
  | 'enter'
  | 'escape'
  | 'backspace'
  | 'interrupt';
export type KeyPress = { readonly name: KeyName } | { readonly text: string };

/** What a key asks for that no page can do. */
export type Deed =
  | { readonly kind: 'leave' }
  | { readonly kind: 'run'; readonly words: readonly string[] }
  | { readonly kind: 'open'; readonly rack: string };

export interface Pressed {
  readonly browser: Browser;
  readonly deed?: Deed;
}
