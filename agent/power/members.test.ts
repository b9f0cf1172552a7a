import { expect, it } from 'vitest';
import { evaluateGates } from '../../core/plan/gate.ts';
import { InMemoryRack } from '../../test/fakes/cluster/in-memory-rack.ts';
import { localVolume } from '../../test/fakes/local-volume.ts';
import { memberGates } from './members.ts';

it.each([
  ['while all others are healthy', ['cp-2'], 'pass'],
  ['only if no other is down', ['cp-2', 'cp-3'], 'wait'],
])('an unreachable control plane may be powered off %s', async (_when, unreachable, expected) => {
  const rack = await InMemoryRack.start({ controlPlanes: 5 });
  for (const name of unreachable) rack.machines.off(rack.machine(name));
  const answers: string[] = [];
  await rack.run(async (open, entry, { stop }) => {
    const { gates = [] } = memberGates(open, { entry }, { isKubeReachable: false });
    answers.push((await evaluateGates(gates, undefined as never, stop)).kind);
    return undefined;
  }, 'cp-2');
  expect(answers).toEqual([expected]);
});

it.each([
  [undefined, 'stop'],
  ['a scratch volume', 'pass'],
])(
  'a machine with the only replica of a volume is powered off only with --offline-volumes (%s)',
  async (offlineBecause, expected) => {
    const rack = await InMemoryRack.start();
    rack.kubernetes.objects.push(localVolume('orders', 'node-1'));
    const answers: string[] = [];
    await rack.run(async (open, entry, { stop }) => {
      const observation = rack.machines.observe(entry.address);
      const { gates = [] } = memberGates(open, { entry, observation }, { isKubeReachable: true }, { offlineBecause });
      answers.push((await evaluateGates(gates, { observation }, stop)).kind);
      return undefined;
    }, 'node-1');
    expect(answers).toEqual([expected]);
  },
);
