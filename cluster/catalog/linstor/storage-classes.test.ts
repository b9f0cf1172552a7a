import { expect, it } from 'vitest';
import { rackWith } from '../../../test/catalog/rack-with.ts';
import { dig } from '../../kube/kube-object.ts';
import { platformFacts } from '../platform-facts.ts';
import { storageClasses } from './storage-classes.ts';

it.each([
  [1, undefined],
  [2, '2'],
  [9, '3'],
])('with data disks on %i machines, a volume gets %s replicas', (storageNodes, copies) => {
  const [replicated] = storageClasses({ storageNodes, pools: [], copies: 3 });
  expect(dig(replicated, 'parameters', 'linstor.csi.linbit.com/autoPlace')).toBe(copies);
});

it.each([
  [3, ['a', 'b', 'c', 'c'], 'topology.kubernetes.io/zone'],
  [3, ['a', 'b', 'c', undefined], undefined],
  [4, ['a', 'b', 'c', 'c'], undefined],
  [2, ['a', 'a', 'b', 'b'], undefined],
])('%i replicas on machines in racks %j are spread by %s', (replicas, racks, label) => {
  const spec = rackWith({});
  const machines = racks.map((rack) => ({ ...spec.machines[0]!, storage: [{ model: 'a' }], failureDomain: { rack } }));
  const [replicated] = storageClasses(
    platformFacts({ ...spec, machines, storage: { driver: 'linstor', replicas } }, []),
  );
  expect(dig(replicated, 'parameters', 'linstor.csi.linbit.com/replicasOnDifferent')).toBe(label);
});
