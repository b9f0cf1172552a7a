import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { Fact } from '../../core/machines/rack.ts';
import { macOfBytes } from '../../core/values/mac-address.ts';
import { bootFilesFor } from './boot-file.ts';
import { BootTracker } from './boot-tracker.ts';
import type { BootIntent } from './decide-boot.ts';
import { httpClient, pxeClient } from './request.fixture.ts';

describe('BootTracker', () => {
  it('records a fact for every request and emits an event only when the decision changes', () => {
    const { register, events, facts, setIntent } = registerWith({ kind: 'boot', machine: 'node-1' });
    register.decide(pxeClient);
    register.decide(pxeClient);
    setIntent({ kind: 'local-disk', machine: 'node-1' });
    register.decide(pxeClient);
    expect(events).toMatchObject([
      { type: 'boot.decided', mac: pxeClient.mac, machine: 'node-1', firmware: 'uefi-pxe', decision: 'uki-tftp' },
      { type: 'boot.decided', decision: 'local-disk' },
    ]);
    expect(facts).toMatchObject([
      { kind: 'boot', uuid: pxeClient.uuid, boot: { firmware: 'uefi-pxe', offered: 'tftp:talos-amd64.efi' } },
      { boot: { offered: 'tftp:talos-amd64.efi' } },
      { boot: { firmware: 'uefi-pxe' } },
    ]);
    expect(facts[2]).not.toHaveProperty('boot.offered');
  });

  it('reports an unknown machine with the reason it is held', () => {
    const { register, events } = registerWith({ kind: 'hold', reason: 'not in the rack file' });
    register.decide(pxeClient);
    expect(events).toEqual([
      {
        type: 'boot.decided',
        mac: pxeClient.mac,
        firmware: 'uefi-pxe',
        decision: expect.stringMatching(/^hold: \S/) as string,
        isHeld: true,
      },
    ]);
  });

  it('serves only the file that a known client is to boot', () => {
    const [overTftp] = bootFilesFor(pxeClient);
    const [overHttp] = bootFilesFor(httpClient);
    if (overTftp === undefined || overHttp === undefined) throw new Error('the table lacks x64');
    const { register, setIntent } = registerWith({ kind: 'boot', machine: 'node-1' });
    expect(register.isWanted(overTftp)).toBe(false);
    register.decide(pxeClient);
    expect([register.isWanted(overTftp), register.isWanted(overHttp)]).toEqual([true, false]);
    setIntent({ kind: 'local-disk', machine: 'node-1' });
    expect(register.isWanted(overTftp)).toBe(false);
  });

  it('evicts the least recently seen machines when over capacity', () => {
    const { register, events } = registerWith({ kind: 'hold', reason: 'not in the rack file' });
    register.decide(pxeClient);
    for (let n = 0; n < 2 * 4096; n += 1) {
      register.decide({ ...pxeClient, mac: macOfBytes(Uint8Array.of(2, 0, 0, 0, n >> 8, n)) });
    }
    const before = events.length;
    register.decide(pxeClient);
    expect(events).toHaveLength(before + 1);
  });
});

function registerWith(intent: BootIntent) {
  let desired = intent;
  const events: Event[] = [];
  const facts: Fact[] = [];
  const register = new BootTracker({
    offers: { ukis: { amd64: '/srv/amd64' }, httpOrigin: 'http://10.0.0.2:8080' },
    emit: (event) => events.push(event),
    observe: (fact) => facts.push(fact),
    intentOf: () => desired,
  });
  const setIntent = (other: BootIntent) => {
    desired = other;
  };
  return { register, events, facts, setIntent };
}
