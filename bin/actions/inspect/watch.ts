import type { StampedEvent } from '../../../core/event.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { withoutSharedState } from '../../../rack/shared/state-store.ts';
import { chooseRenderer, createRenderer } from '../../../ui/index.ts';
import type { RackFacts } from '../../../ui/pages/index.ts';
import { handleInterrupts } from '../../session/handle-interrupts.ts';
import { isInteractiveTerminal } from '../../session/is-interactive-terminal.ts';
import { followEvents } from '../../session/printing/follow-events.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { findRemoteEvents } from '../../session/printing/remote-events.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { type LoadedRack, loadRack } from '../../session/rack/load-rack.ts';
import { sharedStoreOf } from '../../session/rack/shared-store.ts';
import { eventLogPath } from '../../session/record-events.ts';
import type { World } from '../../session/world.ts';

export interface WatchFlags {
  readonly output: 'text' | 'json';
  readonly tui: boolean;
  readonly state?: string;
}

/**
 * Shows the active run or the last one, from any computer. On a terminal it opens the TUI's run page until the user quits; otherwise it
 * prints the run's output until the run ends. It is read-only, takes no lock and cannot change a machine. Exits with
 * the run's exit code, or 130 if interrupted first.
 */
export const watch = (path: string, flags: WatchFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(path, flags, world);
    const useTui = flags.tui && flags.output === 'text' && isInteractiveTerminal(world);
    return useTui ? watchInTui(path, place, flags, world) : follow(place, flags, world);
  });

async function watchInTui(rackFile: string, place: LoadedRack, { state }: WatchFlags, world: World): Promise<ExitCode> {
  const { showTui } = await import('../../tui/run-tui.ts');
  const { stateDirectory } = place;
  const rack = place.rackFile.spec.name;
  const chosen = { rack, rackFile, stateDirectory, ...(state === undefined ? {} : { state }) };
  const seen = await showTui({ chosen, page: 'run', isReadOnly: true }, world);
  const { command, outcome } = seen.run;
  const exitCode = exitCodeOf(seen);
  if (command !== '' && (outcome !== undefined || !seen.isRackBusy)) {
    const { text, next } = outcome ?? { text: 'terminated unexpectedly', next: command };
    printLines(world, [
      `${command}: ${text} (exit code ${exitCode})`,
      ...(next === undefined ? [] : [`next  ${next}`]),
    ]);
  }
  return exitCode;
}

/** Returns the run's exit code: 130 while it is still running, 1 if it was killed, 0 if there has been no run. */
export function exitCodeOf({ run, isRackBusy }: Pick<RackFacts, 'run' | 'isRackBusy'>): ExitCode {
  if (run.outcome !== undefined) return run.outcome.exitCode;
  if (isRackBusy) return 130;
  return run.command === '' ? 0 : 1;
}

async function follow(place: LoadedRack, flags: WatchFlags, world: World): Promise<ExitCode> {
  const { rackFile, stateDirectory } = place;
  const { clock, env, files, out, err, input } = world;
  const choice = chooseRenderer({ isTty: out.isTTY === true, output: flags.output, noTui: !flags.tui, env });
  const renderer = createRenderer({ ...choice, out, err, input, clock, isVerbose: world.talk.verbose === true });
  const interrupts = handleInterrupts(world, () => undefined);
  let last: StampedEvent | undefined;
  let command: string | undefined;
  try {
    const isAlive = async () => (await world.writerOf(stateDirectory)) !== undefined;
    const log = eventLogPath(stateDirectory);
    const signal = interrupts.pause;
    const remote = await findRemoteEvents(sharedStoreOf(place, world), stateDirectory, world).catch(withoutSharedState);
    for await (const event of remote?.follow(signal) ?? followEvents({ path: log, files, clock, isAlive, signal })) {
      if (event.type === 'run.started') command = event.command;
      last = event;
      renderer.show(event);
    }
    if (last?.type === 'run.finished') return last.exitCode;
    if (interrupts.pause.aborted) return 130;
    const outcome = last === undefined ? `no runs recorded for ${rackFile.spec.name}` : 'terminated unexpectedly';
    const exitCode = last === undefined ? 0 : 1;
    const next = command === undefined ? {} : { next: command };
    renderer.show({ type: 'run.finished', outcome, exitCode, ...next, at: clock.now().toISOString() });
    return exitCode;
  } finally {
    interrupts.forget();
    await renderer.close();
  }
}
