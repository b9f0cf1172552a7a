import { expect, it } from 'vitest';
import type { TalosLogin } from '../../talos/index.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { rackPool } from './rack-pool.ts';

it.each([
  ['balancer.example', true],
  ['talos.default', false],
])('may reach the only control plane through the talosconfig endpoint %s: %s', (address, mayProxy) => {
  const login = () => ({ endpoints: [{ address }] }) as unknown as TalosLogin;
  expect(rackPool(rackWith({}, 1), { login }).mayProxy({ address: '10.0.0.11' })).toBe(mayProxy);
});
