import type { BootTimeline } from '../../../core/boots/boot-timeline.ts';
import { explainStall } from '../../../core/boots/explain-stall.ts';
import { renderTimeOfDay } from '../../text/timestamp.ts';
import type { Page } from '../page.ts';
import { isUnderWay } from '../rack-facts.ts';

/** Who asks the network for something to boot, what he was told last, and why he does not go on. */
export const bootPage: Page = {
  name: 'boot',
  key: '7',
  about: 'who asks on the wire, what he was told, and why he does not go on',
  content: (facts, _, now) => {
    const { run } = facts;
    const isServed = isUnderWay(facts) && run.listening !== undefined;
    const held = new Map(run.strangers.map(({ mac, reason }) => [mac, reason]));
    const boots = [...run.boots.values()].reverse();
    return {
      heads: ['MAC', 'MACHINE', 'ADDRESS', 'AT', 'LAST', 'WHY IT WAITS'],
      spare: ['ADDRESS', 'AT'],
      told: 'WHY IT WAITS',
      caveat:
        isServed || boots.length === 0 ? undefined : 'Nobody serves boots now: this is what the last run has seen.',
      rows: boots.map((timeline) => {
        const { mac, machine, address, moments } = timeline;
        const last = moments.at(-1);
        const stall = isServed ? explainStall(timeline, now) : undefined;
        return {
          id: mac,
          ...(machine === undefined ? { stranger: mac } : { machine }),
          cells: [
            mac,
            machine ?? { text: 'stranger', tone: 'quiet' as const },
            address ?? '',
            last === undefined ? '' : renderTimeOfDay(last.at),
            toldOf(timeline),
            { text: stall?.cause ?? held.get(mac) ?? '', tone: 'bad' as const },
          ],
        };
      }),
      empty: isServed ? 'Nobody has asked yet.' : 'Nobody serves boots on this rack now; rackwright serve does.',
    };
  },
};

/** Of a question the answer comes first: a narrow terminal cuts the end. */
function toldOf({ firmware, moments }: BootTimeline): string {
  const last = moments.at(-1);
  if (last?.kind === 'unanswered') return `given nothing to boot (${firmware})`;
  if (last?.kind === 'offered' || last?.kind === 'proxy-answered') return `told what to boot (${firmware})`;
  return last?.says ?? firmware;
}
