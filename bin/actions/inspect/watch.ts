import type { StampedEvent } from '../../../core/event.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { chooseFace, createFace } from '../../../ui/index.ts';
import type { RackFacts } from '../../../ui/pages/index.ts';
import { isPersonThere } from '../../session/is-person-there.ts';
import { leaveOnInterrupt } from '../../session/leave-on-interrupt.ts';
import { answer } from '../../session/printing/answer.ts';
import { followEvents } from '../../session/printing/follow-events.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { type RackPlace, readRackPlace } from '../../session/rack/read-rack-place.ts';
import { eventLogPath } from '../../session/record-events.ts';
import type { World } from '../../session/world.ts';

export interface WatchFlags {
  readonly output: 'text' | 'json';
  readonly tui: boolean;
  readonly state?: string;
}

/**
 * The run of somebody else, or the last one when nobody is at work: on the page of runs for whoever sits before a terminal, until he
 * leaves; else as its operator sees it, until it ends. It only reads, takes no lock, and has no way to touch a machine. Its exit code
 * is that of the run; 130 when left before the end.
 */
export const watch = (path: string, flags: WatchFlags, world: World): Promise<ExitCode> =>
  answer(world, async () => {
    const place = await readRackPlace(path, flags, world);
    const isSeated = flags.tui && flags.output === 'text' && isPersonThere(world);
    return isSeated ? lookOn(path, place, flags, world) : follow(place, flags, world);
  });

async function lookOn(rackFile: string, place: RackPlace, { state }: WatchFlags, world: World): Promise<ExitCode> {
  const { keepScreen } = await import('../../screen/run-screen.ts');
  const { stateDirectory } = place;
  const rack = place.rackFile.spec.name;
  const chosen = { rack, rackFile, stateDirectory, ...(state === undefined ? {} : { state }) };
  const seen = await keepScreen({ chosen, page: 'run', isReadOnly: true }, world);
  const { command, outcome } = seen.run;
  const exitCode = exitCodeOf(seen);
  if (command !== '' && (outcome !== undefined || !seen.isAtWork)) {
    const { text, next } = outcome ?? { text: 'ended without a word', next: command };
    printLines(world, [
      `${command}: ${text} (exit code ${exitCode})`,
      ...(next === undefined ? [] : [`next  ${next}`]),
    ]);
  }
  return exitCode;
}

/** What looking on ends with: the exit code of the run, 130 while it goes on, 1 when it was killed, and 0 where nothing was run yet. */
export function exitCodeOf({ run, isAtWork }: Pick<RackFacts, 'run' | 'isAtWork'>): ExitCode {
  if (run.outcome !== undefined) return run.outcome.exitCode;
  if (isAtWork) return 130;
  return run.command === '' ? 0 : 1;
}

async function follow({ rackFile, stateDirectory }: RackPlace, flags: WatchFlags, world: World): Promise<ExitCode> {
  const { clock, env, files, out, err, input } = world;
  const choice = chooseFace({ isTty: out.isTTY === true, output: flags.output, noTui: !flags.tui, env });
  const face = createFace({ ...choice, out, err, input, clock });
  const leaving = leaveOnInterrupt(world, () => undefined);
  let last: StampedEvent | undefined;
  let command: string | undefined;
  try {
    const isAlive = async () => (await world.writerOf(stateDirectory)) !== undefined;
    const log = eventLogPath(stateDirectory);
    for await (const event of followEvents({ path: log, files, clock, isAlive, signal: leaving.pause })) {
      if (event.type === 'run.started') command = event.command;
      last = event;
      face.show(event);
    }
    if (last?.type === 'run.finished') return last.exitCode;
    if (leaving.pause.aborted) return 130;
    const outcome = last === undefined ? `nothing was run on ${rackFile.spec.name} yet` : 'ended without a word';
    const exitCode = last === undefined ? 0 : 1;
    const next = command === undefined ? {} : { next: command };
    face.show({ type: 'run.finished', outcome, exitCode, ...next, at: clock.now().toISOString() });
    return exitCode;
  } finally {
    leaving.forget();
    await face.close();
  }
}
