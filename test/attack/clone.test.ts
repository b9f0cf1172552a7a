import { describe, expect, it } from 'vitest';
import { minutes } from '../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import type { RackScenario } from '../../simulator/scenario.ts';
import { expectExit, faultsOf } from '../sim/site/expect-exit.ts';
import type { Site, SiteRun } from '../sim/site/start-site.ts';
import { visitSite } from '../sim/site/visit-site.ts';

let number = 60;
const size = { controlPlanes: 1, workers: 0 };

/**
 * A rack of one control plane, and somebody who repeats what it tells anybody: its MAC address, its UUID and its disks. Only
 * those who are `on` have power in the beginning.
 */
const besideClone = (
  { on, isTrusted }: { on: readonly ('cp-1' | 'clone')[]; isTrusted: boolean },
  visit: (site: Site) => Promise<void>,
) =>
  visitSite(
    ++number,
    {
      change: (scenario) => withClone(resizeScenario(scenario, size)),
      changeFile: (text) => {
        const file = resizeRackFile(text, size);
        return isTrusted ? file : file.replace(/^ *trustedBecause: .*\n/m, '');
      },
    },
    async (site) => {
      for (const name of ['cp-1', 'clone'] as const) if (!on.includes(name)) await site.rack.machine(name).powerOff();
      await visit(site);
    },
  );

function withClone(scenario: RackScenario): RackScenario {
  const real = scenario.machines.find(({ name }) => name === 'cp-1')!;
  const clone = { ...real, name: 'clone', leasedAddress: real.leasedAddress.replace(/\d+$/, '66') };
  return { ...scenario, machines: [...scenario.machines, clone] };
}

const configsOf = ({ rack }: Site, name: string) => rack.statistics().machines.get(name)?.appliedConfigs;
const yes = ['--yes', '--confirm', 'demo', '--wait', '3'];
const shownIn = ({ events }: SiteRun) =>
  events.flatMap((event) => (event.type === 'plan.proposed' ? event.plan.machines : []))[0];

describe('somebody who repeats what a control plane tells anybody', () => {
  it.concurrent('gets no keys beside the machine, also on a network that is trusted and in a later run, and both are shown', () =>
    besideClone({ on: ['cp-1', 'clone'], isTrusted: true }, async (site) => {
      // Whoever of the two is up first is alone for a moment: nobody says yes before both answer.
      await site.run(['serve', 'rack.yaml'], {
        onEvent: (event, interrupt) => {
          // The stranger of the rack is held, too, and long before.
          if (event.type === 'machine.held' && event.reason.startsWith('several machines')) interrupt();
        },
      });
      await site.clock.sleep(minutes(6));
      const run = await site.up(yes);
      expectExit(run, 6);
      expect(faultsOf(run)[0]?.title).toMatch(/cp-1.*\.1\.11 shows the certificate \S{44}, \S+\.1\.66 shows/s);
      expect([configsOf(site, 'cp-1'), configsOf(site, 'clone')]).toEqual([0, 0]);
    }));

  it.concurrent('gets no keys before the machine is there', () =>
    besideClone({ on: ['clone'], isTrusted: false }, async (site) => {
      const run = await site.up(yes);
      expectExit(run, 3, 'installer/not-compared');
      expect(shownIn(run)?.known?.kind).toBe('claimed');
      const other = `cp-1=${'A'.repeat(43)}=`;
      expectExit(await site.up([...yes, '--fingerprint', other]), 3, 'installer/checks-failed');
      expect(configsOf(site, 'clone')).toBe(0);
    }));

  it.concurrent('gets no keys in the place of a machine that was approved, when the run is resumed', () =>
    besideClone({ on: ['cp-1'], isTrusted: false }, async (site) => {
      const planned = await site.run(['plan', 'install', 'rack.yaml', '--out', 'plan', '--output', 'json']);
      const compared = ['--fingerprint', `cp-1=${shownIn(planned)?.fingerprint}`];
      const first = await site.up([...yes, ...compared], {
        onEvent: ({ type }, _, kill) => {
          if (type === 'plan.approved') kill();
        },
      });
      expectExit(first, 'SIGKILL');
      expect(shownIn(first)?.known?.kind).toBe('compared');
      await site.rack.machine('cp-1').powerOff();
      site.rack.machine('clone').powerOn();

      expectExit(await site.up(yes), 3, 'installer/not-compared');
      expectExit(await site.up([...yes, ...compared]), 3, 'installer/checks-failed');
      expectExit(await site.run(['apply', 'plan', ...yes]), 3, 'installer/facts-changed');
      expect(configsOf(site, 'clone')).toBe(0);
    }));
});
