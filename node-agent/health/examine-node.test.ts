import { describe, expect, it } from 'vitest';
import { drbdResourceProblems } from '../../agent/disruption/volumes/resource-problems.ts';
import { nodePrograms } from '../../simulator/node/node-programs.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { nodeAnswer, RecordedNode } from '../../test/recorded/recorded-node.ts';
import { parseDrbdEvents } from '../reading/parse-drbd-events.ts';
import { examineGroups } from './examine-groups.ts';
import { examineNode } from './examine-node.ts';
import { parseSmart } from './parse-smart.ts';

describe('examineNode', () => {
  it('reports the server’s model and serial number', async () => {
    const system = { model: 'Dell Inc. PowerEdge R640', serial: '7XK2M33' };
    const node = Object.assign(new RecordedNode(), { readSystemInfo: async () => system });
    expect((await examineNode(node)).system).toEqual(system);
  });

  it('reports the serial and temperature of each disk and the total memory errors', async () => {
    const node = new RecordedNode();
    const counts = { ce_count: '3\n', ue_count: '0\n' };
    node.files = Object.fromEntries(
      [0, 1].flatMap((mc) =>
        Object.entries(counts).map(([name, text]) => [`/sys/devices/system/edac/mc/mc${mc}/${name}`, text]),
      ),
    );
    const sda = { serial: 'SER2', wwid: 'naa.5000000000000002' };
    expect(await examineNode(node)).toMatchObject({
      memory: { corrected: 6, uncorrected: 0 },
      disks: expect.arrayContaining([
        { path: '/dev/sda', ...sda, model: 'QEMU QEMU HARDDISK', troubles: [] },
        expect.objectContaining({ serial: 'NVME6', model: 'QEMU NVMe Ctrl', temperatureCelsius: 50, troubles: [] }),
      ]) as unknown,
    });
  });
});

it.each([
  ['active raid1 sdb[1] sda[0]', ' [2/2] [UU]', 0],
  ['active raid5 sdc[2] sdb[1](F) sda[0]', ' [3/2] [U_U]', 1],
  ['inactive sda[0](S)', '', 1],
])('reports the array %s%s with %i problems', async (state, disks, problemCount) => {
  const node = new RecordedNode();
  node.files = { '/proc/mdstat': `md0 : ${state}\n      130048 blocks super 1.2${disks}\n` };
  const array = (await examineNode(node)).groups.find(({ what }) => mentions('md0').test(what));
  expect(array?.troubles).toHaveLength(problemCount);
});

it.each([
  [undefined, [{ what: 'zpool', troubles: [expect.any(String)] }]],
  [127, []],
])('distinguishes a hung ZFS from an absent one (exit code %s)', async (exitCode, groups) => {
  const world = { ...nodePrograms([]), run: async () => ({ exitCode, output: '', errors: '' }) };
  const withModule = { ...world, readText: async () => (exitCode === undefined ? 'live' : undefined) };
  expect(await examineGroups(withModule, { physical: [], logical: [] } as never)).toEqual(groups);
});

describe('parseSmart', () => {
  const sick = (change: object) =>
    parseSmart('/dev/x', JSON.stringify({ ...(JSON.parse(nodeAnswer('smartctl /dev/nvme0n1')) as object), ...change }));

  it.each<[object, string]>([
    [{ smart_status: { passed: false } }, mentioning('SMART')],
    [{ nvme_smart_health_information_log: { media_errors: 2 } }, mentioning(2)],
    [{ nvme_smart_health_information_log: { percentage_used: 97 } }, mentioning('97%')],
    [{ ata_smart_attributes: { table: [{ id: 197, raw: { value: 8 } }] } }, mentioning(8)],
    [{ scsi_grown_defect_list: 5 }, mentioning(5)],
  ])('hears %j', (change, problem) => {
    expect(sick(change).troubles).toEqual([problem]);
  });

  it('reports an unresponsive disk as a problem', () => {
    expect(parseSmart('/dev/x', '').troubles).toHaveLength(1);
  });
});

describe('parseDrbdEvents', () => {
  it('parses DRBD 8.4 and 9 output into the states that the gate evaluates', () => {
    const [source, target] = parseDrbdEvents(nodeAnswer('drbdsetup 8.4'), 'n1');
    expect(source).toMatchObject({ resource: 'h0', minors: [1], connections: { peer: 'Connected' } });
    expect(target?.volumes).toEqual([{ number: 0, diskState: 'Inconsistent', replication: { peer: 'SyncTarget' } }]);
    const [first] = parseDrbdEvents(nodeAnswer('drbdsetup 9.3'), 'n1');
    expect(first).toMatchObject({ minors: [100], connections: { n2: 'Connected', n3: 'Connected' } });
    const online = [{ name: 'n1', connection: 'ONLINE', flags: [] }];
    expect(drbdResourceProblems(first === undefined ? [] : [first], online)).toEqual([
      mentioning('n1', 'Inconsistent'),
    ]);
  });
});
