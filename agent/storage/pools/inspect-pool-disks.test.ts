import { expect, it } from 'vitest';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import { barePool } from '../../../core/rack-spec/pools-of.ts';
import { minutes } from '../../../core/values/millis.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { inspectPoolDisksStep } from './inspect-pool-disks.ts';

const entry = { name: 'n1', role: 'worker', address: '', disk: {}, storage: [{ serial: 'D1' }] } as const;
const running = { ...inMaintenance, mode: 'configured', address: '', links: [], systemDisk: 'vda' } as const;
const addresses = [{ link: 'eth0', cidr: '10.0.0.1/24' }];
const nodes = [{ name: 'n1', connection: 'ONLINE', flags: [] }];

it('refuses a non-empty disk at once, unless LINSTOR may still be creating the pool of an earlier run', async () => {
  const clock = new VirtualClock();
  const reported: string[] = [];
  const stepOf = (wasRequested: boolean) =>
    inspectPoolDisksStep({
      ...{ entry, pool: barePool(entry.storage), isLocal: false, clock, wasRequested, timeout: minutes(5) },
      inspect: async () => ({
        ...{ talos: { ...running, addresses }, linstor: { nodes, pools: [], free: [] } },
        ...{ nodeAddresses: ['10.0.0.1'], elsewhere: new Set<string>() },
      }),
      report: ({ kind }) => void reported.push(kind),
    });
  const check = (step = stepOf(false)) =>
    step.check({ uncertain: false, confirmed: false }, new AbortController().signal);
  expect([await check(), reported]).toEqual([{ kind: 'done' }, ['refused']]);
  const again = stepOf(true);
  expect(await check(again)).toMatchObject({
    kind: 'blocked',
    reason: mentioning('LINSTOR'),
  });
  await clock.sleep(minutes(2));
  expect([await check(again), reported]).toEqual([{ kind: 'done' }, ['refused', 'refused']]);
});
