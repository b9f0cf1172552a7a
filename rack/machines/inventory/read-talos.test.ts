import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Fact } from '../../../core/machines/rack.ts';
import { talosUnreachable } from '../../../talos/wire/talos-faults.ts';
import { readTalos } from './read-talos.ts';

const address = '10.0.0.1';
const never = new AbortController().signal;
const gone = () => Promise.reject(talosUnreachable({ at: address, call: 'List', reason: 'gone' }));

/** Each connection in turn gives the same response while it is used, with its number as the boot mark. */
function machine(answers: readonly ('well' | 'once' | 'never' | 'refused')[], known: readonly Fact[] = []) {
  const reported: string[] = [];
  let opened = 0;
  const read = readTalos(
    { keys: async () => undefined },
    {
      known,
      open: async () => {
        const number = opened++;
        const answer = answers[number] ?? 'refused';
        if (answer === 'refused') return gone();
        reported.push(`opened ${number}`);
        let readings = 0;
        return {
          read: async (before) => {
            readings += 1;
            if (answer === 'never' || (answer === 'once' && readings > 1)) return gone();
            return { address, bootMark: String(number), version: before?.bootMark ?? 'none' } as TalosObservation;
          },
          close: () => reported.push(`closed ${number}`),
        };
      },
    },
  );
  return { read, told: reported };
}

describe('readTalos', () => {
  it('reuses its connection and passes the previous observation to each read', async () => {
    const { read, told: reported } = machine(['well']);
    expect((await read(address, never)).version).toBe('none');
    expect((await read(address, never)).version).toBe('0');
    read.close();
    expect(reported).toEqual(['opened 0', 'closed 0']);
  });

  it.each([
    ['configured', 'stored'],
    ['maintenance', 'none'],
  ])('starts from the inventory only for an authenticated machine: %s', async (mode, before) => {
    const lastReading = { at: 0, observation: { address, mode, bootMark: 'stored' } as TalosObservation };
    const { read } = machine(
      ['well'],
      [{ kind: 'known', machine: { macs: [], firstSeen: 0, lastSeen: 0, lastReading } }],
    );
    expect((await read(address, never)).version).toBe(before);
  });

  it('reconnects immediately when the connection fails, since the machine may have changed mode', async () => {
    const { read, told: reported } = machine(['once', 'well']);
    await read(address, never);
    expect((await read(address, never)).bootMark).toBe('1');
    expect(reported).toEqual(['opened 0', 'closed 0', 'opened 1']);
  });

  it('reports why a machine is unreachable and keeps no connection to it', async () => {
    const { read, told: reported } = machine(['never', 'refused', 'well']);
    await expect(read(address, never)).rejects.toMatchObject({ code: 'talos/unreachable' });
    await expect(read(address, never)).rejects.toMatchObject({ code: 'talos/unreachable' });
    expect((await read(address, never)).bootMark).toBe('2');
    expect(reported).toEqual(['opened 0', 'closed 0', 'opened 2']);
  });

  it('does not reconnect after an abort', async () => {
    const { read, told: reported } = machine(['once', 'well']);
    await read(address, never);
    await expect(read(address, AbortSignal.abort())).rejects.toMatchObject({ code: 'talos/unreachable' });
    expect(reported).toEqual(['opened 0', 'closed 0']);
  });
});
