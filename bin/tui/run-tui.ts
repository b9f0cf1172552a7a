import type { ExitCode } from '../../core/fault.ts';
import { millis } from '../../core/values/millis.ts';
import { chooseRenderer } from '../../ui/index.ts';
import {
  type KeyEffect,
  openTerminal,
  type PageName,
  pressKey,
  type RackFacts,
  startNavigation,
} from '../../ui/pages/index.ts';
import { reportFaults } from '../session/printing/report-faults.ts';
import type { World } from '../session/world.ts';
import { delayAfterFrame, maxFrameInterval, needsFrame } from './frame-rate.ts';
import { openReader } from './open-reader.ts';
import { RackPoller } from './rack-poller.ts';
import { type SelectedRack, selectLocalRack, selectRack } from './select-rack.ts';

export interface TuiFlags {
  readonly readonly: boolean;
}

interface TuiOptions {
  readonly chosen: SelectedRack;
  readonly page: PageName;
  readonly isReadOnly: boolean;
}

/**
 * Opens the TUI on the rack file in the working directory, or on the list of known racks. Exits with 0, or with the
 * fault's code if the rack file is invalid.
 */
export const runTui = ({ readonly: isReadOnly }: TuiFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const chosen = await selectLocalRack(world);
    await showTui({ chosen, page: chosen.rack === undefined ? 'racks' : 'machines', isReadOnly }, world);
    return 0;
  });

/**
 * Runs the TUI until the user quits and returns the last data shown. The TUI takes no lock and changes no machine: each
 * action runs as the displayed command, on the same terminal.
 */
export async function showTui({ chosen, page, isReadOnly }: TuiOptions, world: World): Promise<RackFacts> {
  const { clock, env, out, input } = world;
  const quit = new AbortController();
  let isSuspended = false;
  // While a command has the terminal, Ctrl-C goes to that command.
  const removeHandler = world.onInterrupt((isOrder) => (isOrder || !isSuspended ? quit.abort() : undefined));
  let isDirty = true;
  const network = world.network.interfaces().filter(({ ipv4 }) => ipv4.length > 0);
  const interfaces = network.map(({ name }) => name);
  let pressedAt = Number.NEGATIVE_INFINITY;
  const reader = await openReader(world);
  const poller = new RackPoller(world, reader, { interfaces, isReadOnly }, (change) => {
    if (needsFrame(change, millis(clock.monotonic() - pressedAt))) isDirty = true;
  });
  poller.choose(chosen);
  let browser = startNavigation(page);

  const style = chooseRenderer({ isTty: true, noTui: false, env });
  const now = () => millis(clock.now().getTime());
  const effects: KeyEffect[] = [];
  let pause = new AbortController();
  quit.signal.addEventListener('abort', () => pause.abort());
  const redraw = () => {
    isDirty = true;
    pause.abort();
  };
  out.on('resize', redraw);
  const terminal = await openTerminal(
    { out, input, clock, ...style },
    (key) => {
      const pressed = pressKey(browser, key, {
        facts: poller.facts,
        now: now(),
        style,
        rowsOnPage: terminal.rowsOnPage(),
      });
      browser = pressed.browser;
      pressedAt = clock.monotonic();
      if (pressed.deed !== undefined) effects.push(pressed.deed);
      redraw();
    },
    quit.signal,
  );

  const runEffect = async (deed: KeyEffect): Promise<void> => {
    if (deed.kind === 'leave') quit.abort();
    else if (deed.kind === 'open') poller.choose(await selectRack(deed.rack, world));
    else {
      isSuspended = true;
      await terminal.lend(deed.words, async () => `Exited with code ${await world.runHere(deed.words)}.`);
      isSuspended = false;
      // The command may have created a rack file in this directory.
      if (poller.facts.rackFile === undefined) poller.choose(await selectLocalRack(world));
      poller.invalidateAll();
    }
  };

  let drawnAt = 0;
  let rest = maxFrameInterval;
  try {
    while (!quit.signal.aborted) {
      poller.follow(browser.place);
      pause = new AbortController();
      if (isDirty || clock.monotonic() - drawnAt >= maxFrameInterval) {
        isDirty = false;
        drawnAt = clock.monotonic();
        await terminal.draw(browser, poller.facts, now());
        rest = delayAfterFrame(millis(clock.monotonic() - drawnAt));
      }
      await clock.sleep(rest, pause.signal);
      for (let deed = effects.shift(); deed !== undefined; deed = effects.shift()) await runEffect(deed);
    }
  } finally {
    removeHandler();
    out.off('resize', redraw);
    poller.close();
    await terminal.close();
    await reader.close();
  }
  const { isRackBusy, run } = poller.facts;
  if (isRackBusy && run.outcome === undefined) world.out.write(`Still running: ${run.command}\n`);
  return poller.facts;
}
