import type { Millis } from '../../core/values/millis.ts';
import type { RunView } from '../run/run-view.ts';
import type { Row } from '../screen/screen-row.ts';
import type { ScreenSize } from '../screen/terminal-output.ts';
import type { TerminalStyle } from '../text/terminal-style.ts';
import { renderPage, rowsOnPage } from './frame/render-page.ts';
import type { KeyPress } from './keys/key-press.ts';
import { pressKey } from './keys/press-key.ts';
import { startNavigation } from './navigation.ts';
import { noFacts, type RackFacts } from './rack-facts.ts';

const unavailable = {
  problem: 'Not available inside a run. Open rackwright in another terminal to see this page.',
};

/**
 * The pages shown in a run's own terminal, below its scrolling output. They are rendered from the run's events only.
 */
export class RunPages {
  readonly #style: TerminalStyle;
  #browser = startNavigation('run');

  constructor(style: TerminalStyle) {
    this.#style = style;
  }

  press(key: KeyPress, view: RunView, now: Millis, size: ScreenSize): void {
    const shown = { facts: factsOf(view), now, style: this.#style, rowsOnPage: rowsOnPage(below(size)) };
    const { browser, deed } = pressKey(this.#browser, key, shown);
    this.#browser =
      deed === undefined
        ? browser
        : { ...browser, word: 'This terminal belongs to the run. Press Ctrl-C to stop it at its next safe point.' };
  }

  /** `isStill` means that keys are not read, or no longer are. `now` is Unix time in milliseconds. */
  render(view: RunView, now: Millis, size: ScreenSize, isStill: boolean): readonly Row[] {
    // The run's final lines already say everything.
    if (view.outcome !== undefined && view.steps.length === 0) return [];
    const browser = isStill ? startNavigation('run') : this.#browser;
    const rows = renderPage(browser, factsOf(view), { ...below(size), isShort: true, isStill }, now, this.#style);
    return isStill ? rows.slice(0, rows.findLastIndex((row) => row.length > 0) + 1) : rows;
  }
}

/** Leaves the last row unused, because terminals differ in how they scroll after it. */
const below = ({ columns, rows }: ScreenSize): ScreenSize => ({ columns, rows: rows - 1 });

const factsOf = (run: RunView): RackFacts => ({
  ...noFacts,
  rack: run.rack,
  run,
  isRackBusy: run.outcome === undefined,
  isOwnRun: true,
  machines: { value: [] },
  gates: { value: [] },
  ...{ racks: unavailable, checks: unavailable, storage: unavailable, platform: unavailable, journal: unavailable },
});
