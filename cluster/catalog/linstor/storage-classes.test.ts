import { expect, it } from 'vitest';
import { dig } from '../../kube/kube-object.ts';
import { storageClasses } from './storage-classes.ts';

it.each([
  [1, undefined],
  [2, '2'],
  [9, '3'],
])('with disks for data on %i machines a volume is wished on %s of them', (storageNodes, copies) => {
  const [replicated] = storageClasses({ storageNodes, pools: [], copies: 3 });
  expect(dig(replicated, 'parameters', 'linstor.csi.linbit.com/autoPlace')).toBe(copies);
});
