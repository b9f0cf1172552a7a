import { expect, it } from 'vitest';
import { minutes } from '../../../core/values/millis.ts';
import { healthySpec as spec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { backupDeps } from './backup-deps.ts';
import { backupNameOf } from './backup-name.ts';
import { backupStep } from './backup-step.ts';

it('takes a backup unless a recent one exists, and accepts one that took long to finish', async () => {
  const clock = new VirtualClock();
  let newest: string | undefined;
  const make = () =>
    backupStep({
      ...{ after: [], clock, newest: async () => newest },
      async take() {
        newest = clock.now().toISOString();
        await clock.sleep(minutes(40));
      },
    });
  const checkStep = (step: ReturnType<typeof make>) =>
    step.check({ uncertain: false, confirmed: true }, new AbortController().signal);
  const first = make();
  expect(await checkStep(first)).toMatchObject({ kind: 'todo' });
  await applyStep(first);
  expect(await checkStep(first)).toEqual({ kind: 'done' });
  expect(await checkStep(make())).toMatchObject({ kind: 'todo' });
  newest = clock.now().toISOString();
  expect(await checkStep(make())).toEqual({ kind: 'done' });
});

it('does not count a future-dated backup as recent', async () => {
  const largeFiles = { list: async () => [backupNameOf(spec.name, new Date('2099-01-01'))] };
  const rack = {
    options: { rackFile: { spec }, stateDirectory: '/' },
    ports: { largeFiles, clock: new VirtualClock() },
  };
  const step = backupStep({ ...backupDeps(rack as unknown as OpenRack), after: [] });
  const never = { uncertain: false, confirmed: false };
  expect(await step.check(never, new AbortController().signal)).toMatchObject({ kind: 'todo' });
});
