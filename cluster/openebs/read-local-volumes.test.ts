import { expect, it } from 'vitest';
import { localVolume } from '../../test/fakes/local-volume.ts';
import { readLocalVolumes } from './read-local-volumes.ts';

it('finds the LVM and ZFS volumes on one node, including retained ones without a PVC', async () => {
  const volumes = [
    localVolume('orders', 'n1'),
    localVolume('photos', 'n1', 'zfs.csi.openebs.io'),
    { ...localVolume('kept', 'n1'), status: { phase: 'Released' } },
    localVolume('elsewhere', 'n10'),
    localVolume('replicated', 'n1', 'linstor.csi.linbit.com'),
  ];
  expect(await readLocalVolumes({ list: async () => volumes }, 'n1')).toEqual([
    'shop/orders',
    'shop/photos',
    'pvc-kept',
  ]);
});
