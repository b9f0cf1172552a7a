import type { BootTimeline } from '../../../core/boots/boot-timeline.ts';
import { explainStall } from '../../../core/boots/explain-stall.ts';
import { renderTimeOfDay } from '../../text/timestamp.ts';
import type { Page } from '../page.ts';
import { isRunActive } from '../rack-facts.ts';

/** Shows the machines that request a network boot, the last response to each, and why one has stalled. */
export const bootPage: Page = {
  name: 'boot',
  key: '7',
  about: 'boot requests, their responses, and why a boot has stalled',
  content: (facts, _, now) => {
    const { run } = facts;
    const isServed = isRunActive(facts) && run.listening !== undefined;
    const held = new Map(run.strangers.map(({ mac, reason }) => [mac, reason]));
    const boots = [...run.boots.values()].reverse();
    return {
      heads: ['MAC', 'MACHINE', 'ADDRESS', 'TIME', 'LAST EVENT', 'REASON'],
      spare: ['ADDRESS', 'TIME'],
      detailColumn: 'REASON',
      caveat:
        isServed || boots.length === 0 ? undefined : 'The boot server is not running. Showing boots from the last run.',
      rows: boots.map((timeline) => {
        const { mac, machine, address, moments } = timeline;
        const last = moments.at(-1);
        const stall = isServed ? explainStall(timeline, now) : undefined;
        return {
          id: mac,
          ...(machine === undefined ? { stranger: mac } : { machine }),
          cells: [
            mac,
            machine ?? { text: 'unknown', tone: 'quiet' as const },
            address ?? '',
            last === undefined ? '' : renderTimeOfDay(last.at),
            lastBootEvent(timeline),
            { text: stall?.cause ?? held.get(mac) ?? '', tone: 'bad' as const },
          ],
        };
      }),
      empty: isServed ? 'No boot requests yet.' : 'The boot server is not running. Start it with rackwright serve.',
    };
  },
};

/** Describes the last boot event, response first, because a narrow terminal truncates the end. */
function lastBootEvent({ firmware, moments }: BootTimeline): string {
  const last = moments.at(-1);
  if (last?.kind === 'unanswered') return `no boot file offered (${firmware})`;
  if (last?.kind === 'offered' || last?.kind === 'proxy-answered') return `boot file offered (${firmware})`;
  return last?.says ?? firmware;
}
