import { expect, it } from 'vitest';
import { applyStep } from '../../test/fakes/apply-step.ts';
import { StorageRack } from '../../test/fakes/storage-rack.ts';
import { volumesAfterReturn } from './volumes-after-return.ts';

it('holds a run for a volume that has no part on the machine that came back', async () => {
  const { spec, client, linstor } = new StorageRack({ pools: [{ model: 'a' }] });
  linstor.volumes.make('orders', 'data', ['n2', 'n3']);
  linstor.volumes.withoutDisk.set('orders n3', 'detached');
  const [step] = volumesAfterReturn(spec.machines[0]!, (use) => use(client), []);
  await expect(applyStep(step!)).rejects.toThrow('orders: the copy on n3 is Diskless');
});
