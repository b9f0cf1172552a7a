import type { Navigation } from '../navigation.ts';

/** The keys that have a name. All others are identified by their text. */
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

/** A side effect that a key requests from the caller. */
export type KeyEffect =
  | { readonly kind: 'leave' }
  | { readonly kind: 'run'; readonly words: readonly string[] }
  | { readonly kind: 'open'; readonly rack: string };

export interface KeyResult {
  readonly browser: Navigation;
  readonly deed?: KeyEffect;
}
