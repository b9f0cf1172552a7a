import { describe, expect, it } from 'vitest';
import { RecordedLinstor } from '../../test/fakes/recorded-linstor.ts';
import { sendToLinstor } from './find-linstor.ts';
import { linstorRequests } from './linstor-requests.ts';
import { readNodeDisks } from './node-disks.ts';

const pool = linstorRequests.makePool('n1', { name: 'data', kind: 'lvm-thin' }, ['/dev/vdb']);

describe('LINSTOR', () => {
  it('creates a pool that LINSTOR then lists, as in the recording', async () => {
    const { client } = new RecordedLinstor();
    expect(await readNodeDisks(client, 'n1')).toMatchObject({ free: [{ path: '/dev/vdb', sizeBytes: 2 ** 31 }] });
    await sendToLinstor(client, pool);
    const after = await readNodeDisks(client, 'n1');
    expect(after?.free).toEqual([]);
    expect(after?.pools.find(({ node }) => node === 'n1')).toMatchObject({ name: 'data', problems: [] });
  });

  it('does not query the disks of an offline satellite, which returns an error without a message', async () => {
    const linstor = new RecordedLinstor();
    linstor.nodes = 'nodes-connecting';
    expect(await readNodeDisks(linstor.client, 'n1')).toMatchObject({ free: [] });
  });

  it.each([
    ['pool', /Failed to pvcreate on device: \/dev\/vdb: .*volume group "linstor_data" without -ff/],
    ['old-lvm', /volume group "oldvg" without -ff/],
    ['ext4', /WARNING: ext4 signature detected/],
  ] as const)('reports the LVM error for a disk with %s', async (disk, words) => {
    await expect(sendToLinstor(new RecordedLinstor(disk).client, pool)).rejects.toMatchObject({
      code: 'kube/linstor-refused',
      message: expect.stringMatching(words) as string,
    });
  });
});
