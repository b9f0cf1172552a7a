import { expect, it } from 'vitest';
import { storageClasses } from './storage-classes.ts';

it('suspends I/O without quorum through the property that LINSTOR still acts on', () => {
  const [replicated] = storageClasses({ storageNodes: 3, pools: [], copies: 3 });
  expect(replicated?.['parameters']).toMatchObject({
    'property.linstor.csi.linbit.com/DrbdOptions/Resource/on-no-quorum': 'suspend-io',
  });
  expect(JSON.stringify(replicated)).not.toContain('auto-quorum');
});
