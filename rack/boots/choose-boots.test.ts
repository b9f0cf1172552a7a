import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { Journal } from '../../core/journal/journal.ts';
import { inMaintenance } from '../../core/machines/in-maintenance.fixture.ts';
import { emptyRack, type Fact, observe } from '../../core/machines/rack.ts';
import { type MacAddress } from '../../core/values/mac-address.ts';
import { minutes } from '../../core/values/millis.ts';
import { exampleSpec } from '../../talos/testing/example-request.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { installStepId } from '../memory/machine-history.ts';
import { chooseBoots } from './choose-boots.ts';

const spec = exampleSpec();
const [entry] = spec.machines;
const mac = '52:54:00:00:00:01' as MacAddress;
const other = '52:54:00:00:00:02' as MacAddress;
const unknownMac = '02:00:00:00:00:99' as MacAddress;

async function boots(
  memory: Record<string, string> | undefined,
  discoverFor?: ReturnType<typeof minutes>,
  seen?: Fact,
) {
  const clock = new VirtualClock();
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock });
  const step = installStepId(entry?.name ?? '');
  const isInstalled = memory !== undefined;
  if (isInstalled) {
    await journal.append({ type: 'step.started', step, memory });
    await journal.append({ type: 'step.confirmed', step });
  }
  const machines = [{ ...entry, mac } as NonNullable<typeof entry>, ...spec.machines.slice(1)];
  const rack = observe(emptyRack, seen ?? { kind: 'boot', mac, boot: { firmware: 'uefi-http' } });
  const events: Event[] = [];
  const { choose } = chooseBoots({
    spec: { ...spec, machines },
    watch: { rack: () => rack },
    journal,
    clock,
    emit: (event) => events.push(event),
    discoverFor,
  });
  return { choose, clock, journal };
}

describe('the boot intent of a machine', () => {
  it.each([
    ['is not installed', undefined, 'boot'],
    ['is installed', { macs: `${other} ${mac}` }, 'local-disk'],
    ['was installed by a version that recorded only one MAC address', { mac }, 'local-disk'],
    ['was found installed', {}, 'local-disk'],
    ['reuses the name of an installed machine', { macs: other }, 'boot'],
  ])('when it %s', async (_, memory, kind) => {
    const { choose } = await boots(memory);
    expect(choose.intent(mac, undefined).kind).toBe(kind);
  });

  it('is hold for a machine that was removed while unreachable, until it is released', async () => {
    const { choose, journal } = await boots(undefined);
    await journal.append({ type: 'machine.removed', machine: 'cp-9', macs: [mac] });
    expect(choose.intent(mac, undefined)).toMatchObject({
      kind: 'hold',
      machine: 'cp-9',
      reason: mentioning('rackwright node release cp-9 RACKFILE'),
    });
    await journal.append({ type: 'machine.released', machine: 'cp-9', reason: 'its disk was wiped' });
    expect(choose.intent(mac, undefined).kind).toBe('boot');
  });

  it('stays local-disk despite spoofed requests while the machine is reachable', async () => {
    const { choose, clock } = await boots({ macs: mac }, undefined, {
      kind: 'talos',
      observation: {
        ...inMaintenance,
        mode: 'configured',
        address: '10.0.0.1',
        links: [{ name: 'eth0', mac, isUp: true, isPhysical: true }],
      },
    });
    for (let time = 0; time < 5; time += 1) {
      choose.seen(mac, undefined);
      await clock.sleep(minutes(2));
    }
    expect(choose.intent(mac, undefined).kind).toBe('local-disk');
  });

  it('is hold for an unknown machine except during discovery', async () => {
    expect((await boots(undefined)).choose.intent(unknownMac, undefined).kind).toBe('hold');
    const { choose, clock } = await boots(undefined, minutes(10));
    expect(choose.intent(unknownMac, undefined)).toEqual({ kind: 'boot' });
    await clock.sleep(minutes(11));
    expect(choose.intent(unknownMac, undefined).kind).toBe('hold');
  });
});
