import type { Millis } from '../../core/values/millis.ts';
import type { RunView } from '../run/run-view.ts';
import type { Row } from '../screen/screen-row.ts';
import type { ScreenSize } from '../screen/terminal-output.ts';
import type { Look } from '../text/look.ts';
import { openBrowser } from './browser.ts';
import { renderPage, rowsOnPage } from './frame/render-page.ts';
import type { KeyPress } from './keys/key-press.ts';
import { pressKey } from './keys/press-key.ts';
import { noFacts, type RackFacts } from './rack-facts.ts';

const elsewhere = {
  problem: 'While it works, this run asks for nothing else: rackwright in another terminal shows it.',
};

/** The pages for whoever has begun a run: below the lines that it leaves, and drawn from its events alone. */
export class RunBrowser {
  readonly #look: Look;
  #browser = openBrowser('run');

  constructor(look: Look) {
    this.#look = look;
  }

  press(key: KeyPress, view: RunView, now: Millis, size: ScreenSize): void {
    const shown = { facts: factsOf(view), now, look: this.#look, rowsOnPage: rowsOnPage(below(size)) };
    const { browser, deed } = pressKey(this.#browser, key, shown);
    this.#browser =
      deed === undefined
        ? browser
        : { ...browser, word: 'This is the run itself: Ctrl-C ends it at its next safe point.' };
  }

  /** `isStill`: nobody can press a key, or will any more. `now` is in milliseconds since 1970. */
  render(view: RunView, now: Millis, size: ScreenSize, isStill: boolean): readonly Row[] {
    // Its last lines have said all that there is.
    if (view.outcome !== undefined && view.steps.length === 0) return [];
    const browser = isStill ? openBrowser('run') : this.#browser;
    const rows = renderPage(browser, factsOf(view), { ...below(size), isShort: true, isStill }, now, this.#look);
    return isStill ? rows.slice(0, rows.findLastIndex((row) => row.length > 0) + 1) : rows;
  }
}

/** Terminals differ in what they do after their last row. */
const below = ({ columns, rows }: ScreenSize): ScreenSize => ({ columns, rows: rows - 1 });

const factsOf = (run: RunView): RackFacts => ({
  ...noFacts,
  rack: run.rack,
  run,
  isAtWork: run.outcome === undefined,
  isOwnRun: true,
  machines: { value: [] },
  gates: { value: [] },
  ...{ racks: elsewhere, checks: elsewhere, storage: elsewhere, platform: elsewhere, journal: elsewhere },
});
