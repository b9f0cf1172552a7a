import { describe, expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { mentioning } from '../../fakes/mentions.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { startTestRack } from '../harness/start-test-rack.ts';

const size = { controlPlanes: 1, workers: 1 };
const looping = 'node-1';

describe('an installed machine in a boot loop', () => {
  it('is held from its third network boot until it is released, even across a restart of Rackwright', async () => {
    const testRack = await startTestRack({
      number: 138,
      speed: 20,
      change: (scenario) => {
        const small = resizeScenario(scenario, size);
        return {
          ...small,
          machines: small.machines.map((one) =>
            one.name === looping ? { ...one, faults: [{ kind: 'reboot-loop', times: 1000 }] } : one,
          ),
        };
      },
      changeFile: (text) => resizeRackFile(text, size),
    });
    const machine = testRack.rack.machine(looping);
    const mac = '3c:ec:ef:77:02:21';
    /** Serves the rack until that event occurs. */
    const serveUntil = (isEnough: (event: StampedEvent) => boolean | Promise<boolean>) =>
      testRack.run(['serve', 'rack.yaml'], {
        onEvent: (event, interrupt) => void Promise.resolve(isEnough(event)).then((is) => is && interrupt()),
      });
    const netboots = async () =>
      (await testRack.journal()).filter(({ record }) => record.type === 'machine.netbooted').length;
    const isFrozen = (event: StampedEvent) =>
      event.type === 'machine.held' && event.reason.includes('rackwright node release');
    try {
      // The firmware network-boots Talos once more, because the install was not confirmed yet.
      expectExit(await testRack.up(), 0);
      expect(await netboots()).toBe(0);

      await machine.powerOff();
      machine.powerOn();
      const isItsBootRequest = (event: StampedEvent) => event.type === 'boot.decided' && event.mac === mac;
      const first = await serveUntil(async ({ type }) => {
        const isSecond = type === 'boot.asked' && (await netboots()) === 2;
        // Otherwise it would keep booting while the command exits.
        if (isSecond) await machine.powerOff();
        return isSecond;
      });
      expectExit(first, 0);
      expect(first.events.some(isFrozen)).toBe(false);

      machine.powerOn();
      const second = await serveUntil(isFrozen);
      expectExit(second, 0);
      expect(second.events.find(isFrozen)).toMatchObject({
        mac,
        reason: mentioning('node-1', 3, 'rackwright node release'),
      });
      expect((await testRack.journal()).map(({ record }) => record.type)).toContain('machine.frozen');

      const held = await serveUntil(isItsBootRequest);
      expect(held.events.find(isItsBootRequest)).toMatchObject({
        decision: mentioning('rackwright node release'),
      });

      const release = await testRack.run(['node', 'release', 'rack.yaml', looping, '--reason', 'boot order fixed'], {
        isPlain: true,
      });
      expectExit(release, 0);
      const free = await serveUntil(isItsBootRequest);
      expect(free.events.find(isItsBootRequest)).toMatchObject({ decision: expect.stringContaining('disk') as string });
    } finally {
      await testRack.close();
    }
  });
});
