import type { ExitCode } from '../../core/fault.ts';
import { millis } from '../../core/values/millis.ts';
import { chooseFace } from '../../ui/index.ts';
import { type Deed, openBrowser, openTerminal, type PageName, pressKey, type RackFacts } from '../../ui/pages/index.ts';
import { answer } from '../session/printing/answer.ts';
import type { World } from '../session/world.ts';
import { type Chosen, chooseHere, chooseRack } from './choose-rack.ts';
import { FactsKeeper } from './facts-keeper.ts';
import { isWorthFrame, oldestFrame, restAfterFrame } from './frame-pace.ts';
import { openReader } from './open-reader.ts';

export interface ScreenFlags {
  readonly readonly: boolean;
}

interface Opening {
  readonly chosen: Chosen;
  readonly page: PageName;
  readonly isReadOnly: boolean;
}

/**
 * Opens the TUI on the rack file in the working directory, or on the list of known racks. Exits with 0, or with the
 * fault's code if the rack file is invalid.
 */
export const runScreen = ({ readonly: isReadOnly }: ScreenFlags, world: World): Promise<ExitCode> =>
  answer(world, async () => {
    const chosen = await chooseHere(world);
    await keepScreen({ chosen, page: chosen.rack === undefined ? 'racks' : 'machines', isReadOnly }, world);
    return 0;
  });

/**
 * Runs the TUI until the user quits and returns the last data shown. The TUI takes no lock and changes no machine: each
 * action runs as the displayed command, on the same terminal.
 */
export async function keepScreen({ chosen, page, isReadOnly }: Opening, world: World): Promise<RackFacts> {
  const { clock, env, out, input } = world;
  const leaving = new AbortController();
  let isLent = false;
  // While a command has the terminal, Ctrl-C goes to that command.
  const forget = world.onInterrupt((isOrder) => (isOrder || !isLent ? leaving.abort() : undefined));
  let isDirty = true;
  const network = world.network.interfaces().filter(({ ipv4 }) => ipv4.length > 0);
  const interfaces = network.map(({ name }) => name);
  let pressedAt = Number.NEGATIVE_INFINITY;
  const reader = await openReader(world);
  const keeper = new FactsKeeper(world, reader, { interfaces, isReadOnly }, (change) => {
    if (isWorthFrame(change, millis(clock.monotonic() - pressedAt))) isDirty = true;
  });
  keeper.choose(chosen);
  let browser = openBrowser(page);

  const look = chooseFace({ isTty: true, noTui: false, env });
  const now = () => millis(clock.now().getTime());
  const deeds: Deed[] = [];
  let pause = new AbortController();
  leaving.signal.addEventListener('abort', () => pause.abort());
  const redraw = () => {
    isDirty = true;
    pause.abort();
  };
  out.on('resize', redraw);
  const terminal = await openTerminal(
    { out, input, clock, ...look },
    (key) => {
      const pressed = pressKey(browser, key, {
        facts: keeper.facts,
        now: now(),
        look,
        rowsOnPage: terminal.rowsOnPage(),
      });
      browser = pressed.browser;
      pressedAt = clock.monotonic();
      if (pressed.deed !== undefined) deeds.push(pressed.deed);
      redraw();
    },
    leaving.signal,
  );

  const obey = async (deed: Deed): Promise<void> => {
    if (deed.kind === 'leave') leaving.abort();
    else if (deed.kind === 'open') keeper.choose(await chooseRack(deed.rack, world));
    else {
      isLent = true;
      await terminal.lend(deed.words, async () => `Exited with code ${await world.runHere(deed.words)}.`);
      isLent = false;
      // The command may have created a rack file in this directory.
      if (keeper.facts.rackFile === undefined) keeper.choose(await chooseHere(world));
      keeper.invalidateAll();
    }
  };

  let drawnAt = 0;
  let rest = oldestFrame;
  try {
    while (!leaving.signal.aborted) {
      keeper.look(browser.place);
      pause = new AbortController();
      if (isDirty || clock.monotonic() - drawnAt >= oldestFrame) {
        isDirty = false;
        drawnAt = clock.monotonic();
        await terminal.draw(browser, keeper.facts, now());
        rest = restAfterFrame(millis(clock.monotonic() - drawnAt));
      }
      await clock.sleep(rest, pause.signal);
      for (let deed = deeds.shift(); deed !== undefined; deed = deeds.shift()) await obey(deed);
    }
  } finally {
    forget();
    out.off('resize', redraw);
    keeper.close();
    await terminal.close();
    await reader.close();
  }
  const { isRackBusy, run } = keeper.facts;
  if (isRackBusy && run.outcome === undefined) world.out.write(`Still running: ${run.command}\n`);
  return keeper.facts;
}
