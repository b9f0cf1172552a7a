import { beforeEach, describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { Journal } from '../../core/journal/journal.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import { type BootLoopGuard, guardBootLoop } from './boot-loop.ts';

const mac = parseMac('3c:ec:ef:00:00:01')!;

describe('guardBootLoop', () => {
  let ports: { files: MemoryFiles; clock: VirtualClock };
  let events: Event[];
  let guard: BootLoopGuard;
  const open = () => Journal.open('/journal', ports);
  const start = async () => {
    events = [];
    guard = guardBootLoop({
      memory: rackMemory(await open()),
      clock: ports.clock,
      emit: (event) => events.push(event),
    });
  };
  const boot = async (after: Millis) => {
    await ports.clock.sleep(after);
    guard.recordBootRequest('cp-1', mac);
    // Firmware retransmits while it gets no offer.
    for (const wait of [4, 8, 16, 32]) {
      await ports.clock.sleep(seconds(wait));
      guard.recordBootRequest('cp-1', mac);
    }
  };

  beforeEach(async () => {
    ports = { files: new MemoryFiles(), clock: new VirtualClock() };
    const journal = await open();
    await journal.append({ type: 'step.started', step: 'install/cp-1' });
    await journal.append({ type: 'step.confirmed', step: 'install/cp-1' });
    await start();
  });

  it('freezes a machine on its third network boot within 30 minutes of its install and reports it once', async () => {
    await boot(minutes(2));
    await boot(minutes(2));
    expect([guard.reasonFrozen('cp-1'), events]).toEqual([undefined, []]);
    await boot(minutes(2));
    await boot(minutes(2));
    expect(guard.reasonFrozen('cp-1')).toMatch(
      mentions('cp-1', 3, 30, 'rackwright node release cp-1 RACKFILE --reason WHY'),
    );
    expect(events).toMatchObject([{ type: 'machine.held', mac }]);
    expect(guard.reasonFrozen('cp-2')).toBeUndefined();
  });

  it('keeps the count and the frozen state across restarts', async () => {
    await boot(minutes(2));
    await start();
    await boot(minutes(2));
    await start();
    await boot(minutes(2));
    expect(guard.reasonFrozen('cp-1')).toBeDefined();
    await start();
    expect(guard.reasonFrozen('cp-1')).toBeDefined();
  });

  it('ignores rare boots, late boots and machines that were never installed', async () => {
    await boot(minutes(10));
    await boot(minutes(14));
    await boot(minutes(10));
    await boot(minutes(2));
    await boot(minutes(2));
    for (let at = 0; at < 4; at++) {
      await ports.clock.sleep(minutes(2));
      guard.recordBootRequest('new-1', mac);
    }
    expect([guard.reasonFrozen('cp-1'), guard.reasonFrozen('new-1'), events]).toEqual([undefined, undefined, []]);
  });

  it('keeps a machine frozen when a removed machine of the same name is released', async () => {
    for (let at = 0; at < 3; at++) await boot(minutes(2));
    const journal = await open();
    await journal.append({ type: 'machine.released', machine: 'cp-1', reason: 'wiped', macs: ['3c:ec:ef:00:00:09'] });
    await start();
    expect(guard.reasonFrozen('cp-1')).toBeDefined();
  });

  it('does not freeze a machine that reuses the name of a frozen and removed one', async () => {
    for (let at = 0; at < 3; at++) await boot(minutes(2));
    const journal = await open();
    await journal.append({ type: 'machine.removed', machine: 'cp-1', macs: [mac] });
    await start();
    expect(guard.reasonFrozen('cp-1')).toBeUndefined();
  });

  it('unfreezes a released machine and freezes it again if the loop continues', async () => {
    for (let at = 0; at < 3; at++) await boot(minutes(2));
    const journal = await open();
    await journal.append({ type: 'machine.released', machine: 'cp-1', reason: 'boot order fixed' });
    await start();
    await boot(minutes(2));
    await boot(minutes(2));
    expect(guard.reasonFrozen('cp-1')).toBeUndefined();
    await boot(minutes(2));
    expect(guard.reasonFrozen('cp-1')).toBeDefined();
  });
});
