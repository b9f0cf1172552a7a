/** The interactive TUI. It has its own entry point, because few commands need it. */

export { foldView } from '../run/fold-view.ts';
export type { KeyEffect, KeyPress } from './keys/key-press.ts';
export { pressKey } from './keys/press-key.ts';
export { type Navigation, type PageState, startNavigation } from './navigation.ts';
export { openTerminal, type PagesTerminal } from './open-terminal.ts';
export type { PageName } from './page.ts';
export { type Listed, noFacts, type RackFacts, type Reading } from './rack-facts.ts';
