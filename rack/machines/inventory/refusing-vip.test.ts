import { expect, it, vi } from 'vitest';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { refusingVip } from './refusing-vip.ts';

it('reads every address except the VIP', async () => {
  const { signal } = new AbortController();
  const inner = Object.assign(vi.fn(), { close: () => undefined });
  const read = refusingVip(inner, { network: { vip: '10.0.0.10' } } as RackSpec);
  await expect(read('10.0.0.10', signal)).rejects.toThrow(mentions('10.0.0.10', 'VIP'));
  await read('10.0.0.11', signal);
  expect(inner.mock.calls).toEqual([['10.0.0.11', signal]]);
});
