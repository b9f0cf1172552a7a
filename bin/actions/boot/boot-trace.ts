import type { BootTimeline } from '../../../core/boots/boot-timeline.ts';
import { type BootTimelines, foldBoot } from '../../../core/boots/boot-timeline.ts';
import { explainStall } from '../../../core/boots/explain-stall.ts';
import type { StampedEvent } from '../../../core/event.ts';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { parseMac } from '../../../core/values/mac-address.ts';
import { type Millis, millis } from '../../../core/values/millis.ts';
import { printable, renderDocument } from '../../../ui/index.ts';
import { findState } from '../../session/paths/find-state.ts';
import { parseEvents } from '../../session/printing/follow-events.ts';
import { plainStyleOf } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { eventLogPath } from '../../session/record-events.ts';
import type { World } from '../../session/world.ts';

export interface TraceFlags {
  readonly state?: string;
  readonly output: 'text' | 'json';
}

const noSuchBoot = defineFault<{ wanted: string; known: readonly string[] }>('bin/no-such-boot', {
  kind: 'operator',
  exitCode: 4,
  title: ({ wanted }) => `No boot recorded for ${wanted}`,
  state: () => 'Nothing was started.',
  remedy: ({ known }) =>
    known.length === 0
      ? 'No boots have been recorded yet. Power on a machine while the boot server is running, or run rackwright doctor boot.'
      : `Boots are recorded for: ${known.join(', ')}.`,
});

export const bootTrace = (
  path: string,
  wanted: string | undefined,
  flags: TraceFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const stateDirectory = await findState(path, flags, world);
    const timelines = await readBoots(stateDirectory, world);
    await printTimelines(selectTimelines([...timelines.values()], wanted), flags.output, world);
    return 0;
  });

/** Reads the most recent boot of each machine from the event log, across all runs. */
export async function readBoots(stateDirectory: string, { files }: Pick<World, 'files'>): Promise<BootTimelines> {
  const text = (await files.readText(eventLogPath(stateDirectory))) ?? '';
  return parseEvents(text).reduce<BootTimelines>((all, event: StampedEvent) => foldBoot(all, event), new Map());
}

function selectTimelines(timelines: readonly BootTimeline[], wanted: string | undefined): readonly BootTimeline[] {
  if (wanted === undefined) return timelines;
  const mac = parseMac(wanted);
  const chosen = timelines.filter((one) => one.machine === wanted || one.mac === mac);
  if (chosen.length > 0) return chosen;
  throw noSuchBoot({ wanted, known: timelines.map(({ machine, mac }) => machine ?? mac) });
}

async function printTimelines(
  timelines: readonly BootTimeline[],
  output: TraceFlags['output'],
  { out, env, clock }: World,
): Promise<void> {
  const now = millis(clock.now().getTime());
  if (output === 'json') {
    const items = timelines.map((one) => ({ ...one, stall: explainStall(one, now) }));
    const document = { apiVersion: 'rackwright.dev/v1alpha1', kind: 'BootTraceList', items };
    out.write(await renderDocument(document, output));
    return;
  }
  const style = plainStyleOf({ env });
  const text = timelines
    .map((one) =>
      describe(one, now)
        .map((line) => `${printable(line, style)}\n`)
        .join(''),
    )
    .join('\n');
  out.write(text === '' ? 'No boots recorded yet.\n' : text);
}

function describe(timeline: BootTimeline, now: Millis): string[] {
  const { mac, machine, firmware, moments } = timeline;
  const stall = explainStall(timeline, now);
  return [
    `${machine === undefined ? mac : `${machine} (${mac})`} via ${firmware}`,
    ...moments.map(({ at, says }) => `  ${at}  ${says}`),
    ...(stall === undefined
      ? []
      : [
          `  stalled since ${stall.since}`,
          `  cause  ${stall.cause}`,
          `  seen   ${stall.shows}`,
          `  next   ${stall.remedy}`,
        ]),
  ];
}
