import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type LinstorRequest, linstorRequests } from '../../cluster/index.ts';
import { StorageRack } from '../fakes/storage-rack.ts';
import { pythonWith } from '../peers/python-with.ts';

const rack = new StorageRack({ pools: [{ model: 'a' }] });
rack.disksOf('n3')[0]?.joinGroup('linstor_data');
rack.linstor.volumes.make('vol1', 'data', ['n1', 'n2']);
rack.linstor.snapshots.push({ name: 'friday', resource_name: 'vol1', nodes: ['n1'], flags: ['SUCCESSFUL'] });

let heard: object;
const server = createServer((request, response) => {
  void text(request).then((body) => {
    const { method = '', url = '' } = request;
    const [path = ''] = url.split('?');
    heard = { method, path, body: JSON.parse(body || '{}') as unknown };
    const { status = 404, answer = [] } = rack.linstor.answer(method, path.slice(1), body) ?? {};
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(answer));
  });
});
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close());

const python = pythonWith('linstor') ?? 'python3';

/** Evaluates a Python expression in which `c` is LINBIT's client, connected to the simulated controller. */
async function query(expression: string): Promise<unknown> {
  const { port } = server.address() as AddressInfo;
  const program = `import json, linstor\nwith linstor.Linstor('linstor://127.0.0.1:${port}') as c: print(json.dumps(${expression}))`;
  return JSON.parse((await execa(python, ['-c', program])).stdout) as unknown;
}

/** Normalizes a request body: the client omits empty values and sends false ones. */
const essence = (command: object) =>
  JSON.parse(
    JSON.stringify(command, (_key, value: unknown) =>
      ['false', '{}'].includes(JSON.stringify(value)) ? undefined : value,
    ),
  ) as unknown;

// The tests share one controller and depend on their order.
describe('python-linstor and the simulated controller', () => {
  it.each<[string, LinstorRequest]>([
    [
      "physical_storage_create_device_pool('n1', 'LVM_THIN', ['/dev/a1'], 'data', storage_pool_name='data')",
      linstorRequests.makePool('n1', { name: 'data', kind: 'lvm-thin' }, ['/dev/a1']),
    ],
    [
      "physical_storage_create_device_pool('n2', linstor.StoragePoolDriver.ZFS, ['/dev/b1'], 'linstor_bulk', storage_pool_name='bulk')",
      linstorRequests.makePool('n2', { name: 'bulk', kind: 'zfs' }, ['/dev/b1']),
    ],
    ["storage_pool_create('n3', 'data', 'LVM_THIN', 'linstor_data/data')", linstorRequests.adoptThinPool('n3', 'data')],
    ["storage_pool_delete('n2', 'bulk')", linstorRequests.deletePool('n2', 'bulk')],
    [
      "resource_create([linstor.ResourceData('n3', 'vol1', storage_pool='data')])",
      linstorRequests.addCopy('vol1', 'n3', 'data'),
    ],
    ["resource_toggle_disk('n2', 'vol1', diskless=True)", linstorRequests.makeDiskless('vol1', 'n2')],
    ["resource_toggle_disk('n3', 'vol1', diskless=True)", linstorRequests.makeDiskless('vol1', 'n3')],
    ["resource_toggle_disk('n3', 'vol1', 'data')", linstorRequests.fillPart('vol1', 'n3', 'data')],
    [
      "resource_modify('n3', 'vol1', {}, ['DrbdOptions/' + linstor.sharedconsts.KEY_DRBD_SKIP_DISK])",
      linstorRequests.reattachReplica('vol1', 'n3'),
    ],
    ["netinterface_create('n1', 'replication', '10.40.0.11')", linstorRequests.addAddress('n1', '10.40.0.11')],
    [
      "node_conn_modify('n1', 'n2', {'Paths/replication/' + n: 'replication' for n in ['n1', 'n2']}, [])",
      linstorRequests.setPath('n1', 'n2'),
    ],
  ])('sends the same request as Rackwright for %s, and succeeds', async (call, ours) => {
    expect(await query(`list({one.is_success() for one in c.${call}})`)).toEqual([true]);
    expect(essence(heard)).toEqual(essence(ours));
  });

  it.each([
    [
      '[n.name, n.connection_status, [i.address for i in n.net_interfaces]] for n in c.node_list_raise().nodes[:1]',
      [['n1', 'ONLINE', ['10.40.0.11']]],
    ],
    [
      '[p.node_name, p.is_thin(), p.free_space.total_capacity] for p in c.storage_pool_list_raise().storage_pools',
      ['n1', 'n3'].map((node) => [node, true, 976_562_500]),
    ],
    [
      "['DISKLESS' in r.flags, r.volumes[0].state.disk_state, len(r.layer_data.drbd_resource.connections)] for r in c.volume_list_raise().resources",
      [
        [false, 'UpToDate', 2],
        [true, 'Diskless', 2],
        [false, 'SyncTarget(17.35%)', 2],
      ],
    ],
    ['[g.name, g.select_filter.place_count] for g in c.resource_group_list_raise().resource_groups', [['sc-vol1', 2]]],
    [
      'd.resource_group_name for d in c.resource_dfn_list_raise(query_volume_definitions=False).resource_definitions',
      ['sc-vol1'],
    ],
    ['[n.node_a, n.node_b, len(n.properties)] for n in c.node_conn_list()[0].node_connections', [['n1', 'n2', 2]]],
    [
      '[s.resource_name, s.name, s.nodes, s.flags] for s in c.snapshot_dfn_list_raise().snapshots',
      [['vol1', 'friday', ['n1'], ['SUCCESSFUL']]],
    ],
  ])('reads %s', async (list, expected) => {
    expect(await query(`[${list}]`)).toEqual(expected);
  });

  it.each([
    ['error', "node_lost('n1')"],
    ['error', "storage_pool_delete('n1', 'data')"],
    ['error', "physical_storage_create_device_pool('n1', 'LVM_THIN', ['/dev/a1'], 'data', storage_pool_name='data')"],
    ['warning', "node_evacuate('n1')"],
  ])('parses the recorded %s for %s', async (kind, call) => {
    expect(await query(`any(one.is_${kind}() for one in c.${call})`)).toBe(true);
  });
});
