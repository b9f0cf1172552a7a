import { expect, it } from 'vitest';
import { faultFrom } from '../../core/fault.ts';
import type { TalosLogin } from '../../talos/index.ts';
import { InMemoryRack } from '../../test/fakes/cluster/in-memory-rack.ts';
import { ensureOwnLogin } from './ensure-own-login.ts';
import type { TalosconfigChoice } from './read-talosconfig.ts';

function check({ spec, machines }: InMemoryRack, more: Partial<TalosLogin>, choice?: TalosconfigChoice) {
  const login = { path: '/config', context: 'other', roles: ['os:operator'], ...more } as TalosLogin;
  return ensureOwnLogin({ ...spec, name: 'lab' }, { login, choice }, async ({ address }, use) =>
    use(machines.client(address)),
  ).then(
    () => 'accepted',
    (thrown: unknown) => faultFrom(thrown).code,
  );
}

it('accepts a context that reaches one control plane of the rack file', async () => {
  const rack = await InMemoryRack.start();
  rack.machines.off(rack.machine('cp-1'));
  rack.assignSpare('cp-2');
  expect(await check(rack, {})).toBe('accepted');
});

it('refuses a context that reaches other machines at the same addresses, even if it was selected', async () => {
  const rack = await InMemoryRack.start();
  for (const name of ['cp-1', 'cp-2', 'cp-3']) rack.assignSpare(name);
  expect(await check(rack, { context: 'lab' }, { path: '/config' })).toBe('rack/context-of-other-cluster');
});

it.each<[Partial<TalosLogin>, TalosconfigChoice, string]>([
  [{}, {}, 'rack/context-unverified'],
  [{}, { context: 'other' }, 'accepted'],
  [{ context: 'etcd:backup@lab' }, {}, 'accepted'],
  [{ path: '/git/lab.talosconfig' }, {}, 'accepted'],
])('with a role that reads no resources, %j and the flags %j: %s', async (login, choice, expected) => {
  expect(await check(await InMemoryRack.start(), { ...login, roles: ['os:etcd:backup'] }, choice)).toBe(expected);
});
