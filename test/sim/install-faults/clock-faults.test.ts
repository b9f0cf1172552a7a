import { describe, expect, it } from 'vitest';
import { expectExit, faultsOf } from '../harness/expect-exit.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { allWipes, type TestRackOptions, wipesOf, withFault, withTestRack } from '../harness/with-test-rack.ts';

let number = 125;
const at = (options: TestRackOptions, visit: (testRack: TestRack) => Promise<void>) =>
  withTestRack(++number, options, visit);

describe('rackwright up with clock skew', () => {
  it.concurrent('installs no machine whose clock is wrong, and reports the offset', () =>
    at(
      { change: withFault('node-2', { kind: 'clock-skew', seconds: 3600, timeServer: 'agrees' }) },
      async (testRack) => {
        const run = await testRack.up(['--dry-run']);
        const checks = run.events.flatMap((event) =>
          event.type === 'check.finished' && event.check === 'clock' ? [[event.machine, event.status, event.says]] : [],
        );
        expect(checks).toHaveLength(6);
        expect(checks.filter(([, status]) => status !== 'pass')).toEqual([
          ['node-2', 'fail', expect.stringMatching(/\b3(600\.\d|599\.9) s\b.* etcd/)],
        ]);
        const proposed = run.events.find((event) => event.type === 'plan.proposed')?.plan.machines;
        expect(proposed?.find(({ name }) => name === 'node-2')).toMatchObject({ blockedBy: ['clock'] });

        const wrong = await testRack.up();
        expectExit(wrong, 3);
        expect(faultsOf(wrong)).toMatchObject([
          {
            code: 'installer/machine-unfit',
            title: expect.stringMatching(/node-2.*clock: .*\b3\d{3}\.\d s\b/s) as string,
          },
        ]);
        expect(wipesOf(testRack, 'cp-1')).toBe(1);
        expect(wipesOf(testRack, 'node-2')).toBe(0);
      },
    ));

  it.concurrent('detects a clock that is ahead without an NTP server', () =>
    at({ change: withFault('cp-2', { kind: 'clock-skew', seconds: 7200 }) }, async (testRack) => {
      const run = await testRack.up(['--dry-run']);
      expect(run.events).toContainEqual(
        expect.objectContaining({
          ...{ type: 'check.finished', check: 'clock', machine: 'cp-2', status: 'fail' },
          says: expect.stringMatching(/\b7\d{3}\.\d s\b/) as string,
        }),
      );
      expect(allWipes(testRack)).toBe(0);
    }));

  it.concurrent.each([-3600, 3600])('waits for NTP sync on a control plane that is %i s off', (seconds) =>
    at(
      { change: withFault('cp-1', { kind: 'clock-skew', seconds, timeServer: { setsInBoot: 2 } }) },
      async (testRack) => {
        const run = await testRack.up([
          '--yes',
          '--confirm',
          'demo',
          '--override',
          'clock@cp-1=a time server is on its way',
        ]);
        expectExit(run, 0);
        expect(testRack.rack.statistics()).toMatchObject({ bootstraps: 1, refusedBootstraps: 0 });
        expect(allWipes(testRack)).toBe(6);
      },
    ),
  );
});
