import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { DrbdResponse } from '../../core/node-agent/drbd-state.ts';
import type { DisksResponse } from '../../core/node-agent/protocol.ts';
import type { NodeHealth } from '../../node-agent/health/examine-node.ts';
import { mentioning } from '../fakes/mentions.ts';
import { KernelGuest } from './kernel-guest.ts';

/** Disk serial numbers, named for their purpose. */
const serials = [
  'OLD',
  'HALF1',
  'HALF2',
  'RAID1',
  'RAID2',
  'LUKS',
  'PARTS',
  'DRBD1',
  'DRBD2',
  'THIN',
  'DYING',
  'POOL1',
  'POOL2',
  'POOL3',
  ...['M1', 'M2', 'M3', 'M4', 'MORE', 'Z1', 'Z2', 'Z3', 'Z4', 'Z5', 'Z6', 'MD'],
];
/** Device names by serial number, because the kernel's probe order varies. */
const names = new Map<string, string>();
const nameOf = (serial: string) => names.get(serial) ?? '';
const diskOf = (serial: string) => `/dev/${nameOf(serial)}`;
const wanted = (...all: string[]) => all.map((serial) => ({ serial }));

let guest: KernelGuest;
beforeAll(async () => {
  guest = await KernelGuest.start(serials, 'NVME1');
  const { disks } = (await guest.order({ do: 'examine' })) as Pick<NodeHealth, 'disks'>;
  for (const { serial = '', path } of disks) names.set(serial, path.replace('/dev/', ''));
  // LINSTOR locks through files in its own container, which here is the guest itself.
  await guest.shell("sh -c 'sleep 3000; :' com.linbit.linstor.core.Satellite </dev/null >/dev/null 2>&1 &");
});
afterAll(() => guest.stop());

const arranged = { taken: [], given: [], obstacles: [] };

const sendRequest = async (command: object) => (await guest.order(command)) as DisksResponse;

/** Inspects the disks and approves exactly what was found, as an operator would. */
async function empty(...all: string[]): Promise<DisksResponse> {
  const { disks } = await sendRequest({ do: 'look', disks: wanted(...all) });
  return sendRequest({ do: 'empty', disks: wanted(...all), approved: disks.flatMap(({ marks }) => marks) });
}

describe('the node agent on a real kernel', () => {
  it('removes an old volume group from a disk, but not while it is in use', async () => {
    await guest.shell(
      `vgcreate -y old ${diskOf('OLD')} && lvcreate -y -L 64M -n web old && mkfs.ext4 -q -L web /dev/old/web && mount /dev/old/web /mnt`,
    );
    const busy = await empty('OLD');
    expect(busy.obstacles).toEqual([mentioning('old-web', '/mnt')]);
    expect(busy.disks[0]).toMatchObject({
      holds: [
        mentioning('old-web'),
        mentioning('old', 'web'),
        mentioning('ext4', '"web"', 'old-web'),
        mentioning('LVM2_member', nameOf('OLD')),
      ],
      lastUse: expect.stringMatching(/20\d\d-/) as string,
    });
    await guest.shell('umount /mnt');
    expect(await empty('OLD')).toMatchObject({ obstacles: [], disks: [{ holds: [], marks: [] }] });
  });

  it('wipes RAID arrays, encrypted disks, partitions and multi-disk volume groups so that LVM accepts them without force', async () => {
    const [half1, half2, raid1, raid2] = ['HALF1', 'HALF2', 'RAID1', 'RAID2'].map(diskOf);
    await guest.shell(`vgcreate -y both ${half1} ${half2} && lvcreate -y -l 100%FREE -n all both && vgchange -an both`);
    await guest.shell(
      `mdadm --create /dev/md0 --run --assume-clean --metadata=1.2 --level=1 --raid-devices=2 ${raid1} ${raid2}`,
    );
    const luks = '--batch-mode --key-file /init';
    await guest.shell(
      `cryptsetup luksFormat ${luks} --cipher aes-cbc-plain64 --pbkdf pbkdf2 --pbkdf-force-iterations 1000 ${diskOf('LUKS')} && cryptsetup open ${luks} ${diskOf('LUKS')} safe`,
    );
    await guest.shell(`echo ',,' | sfdisk --quiet --label gpt ${diskOf('PARTS')} && mkfs.ext4 -q ${diskOf('PARTS')}1`);

    const { obstacles: shared } = await sendRequest({ do: 'look', disks: wanted('HALF1', 'RAID2') });
    expect(shared.toSorted()).toEqual([mentioning('md0', `${raid1}`), mentioning('both', `${half2}`)]);
    const all = ['HALF1', 'HALF2', 'RAID1', 'RAID2', 'LUKS', 'PARTS'];
    const { obstacles, disks } = await empty(...all);
    expect([obstacles, disks.flatMap(({ marks }) => marks)]).toEqual([[], []]);
    await guest.shell(`vgcreate linstor_data ${all.map(diskOf).join(' ')}`);
  });

  it('detects DRBD and never wipes a disk that holds a replica', async () => {
    const hosts = ['DRBD1', 'DRBD2'].map(diskOf).map((disk, at) => {
      const minor = at + 1;
      return [
        `drbdmeta --force ${minor} v08 ${disk} internal create-md`,
        `drbdsetup new-resource h${minor}`,
        `drbdsetup new-minor h${minor} ${minor} 0`,
        `drbdsetup attach ${minor} ${disk} ${disk} internal --resync-rate=250K --c-plan-ahead=0`,
        `drbdsetup connect h${minor} ipv4:127.0.0.1:700${minor} ipv4:127.0.0.1:700${3 - minor} --protocol=C`,
      ].join(' && ');
    });
    await guest.shell(
      [...hosts, 'drbdsetup primary 1 --force', 'until grep -q cs:SyncSource /proc/drbd; do sleep 0.2; done'].join(
        ' && ',
      ),
    );
    expect((await empty('DRBD2')).obstacles).toEqual([mentioning(nameOf('DRBD2'), 'drbd2', 'h2')]);
    expect(await guest.order({ do: 'examine' })).toMatchObject({
      replicas: [
        { resource: 'h1', volumes: [{ diskState: 'UpToDate', replication: { peer: 'SyncSource' } }] },
        { resource: 'h2', volumes: [{ diskState: 'Inconsistent', replication: { peer: 'SyncTarget' } }] },
      ],
    });
  });

  it('restarts a resync, and resolves a split brain only by discarding a replica that is not in use', async () => {
    const host = (name: string, minor: number) =>
      `on ${name} { device minor ${minor}; disk ${diskOf(`DRBD${minor}`)}; meta-disk internal; address 127.0.0.1:700${minor}; }`;
    const link = async (minor: number, how: string) => {
      await guest.shell(
        `hostname guest; echo 'global { usage-count no; } resource h${minor} { protocol C; ${host('guest', minor)} ${host('peer', 3 - minor)} }' > /etc/drbd.conf`,
      );
      return (
        (await guest.order({ do: 'link', link: { resource: `h${minor}`, peers: ['peer'], how } })) as DrbdResponse
      ).obstacles;
    };
    const until = (words: string) => `until grep -q '${words}' /proc/drbd; do sleep 0.2; done`;
    const whole = until('2: cs:Connected.*UpToDate/UpToDate');
    expect(await link(2, 'restart')).toEqual([]);
    await guest.shell(
      `${until('cs:SyncTarget')} && drbdsetup disk-options 2 --resync-rate=200M --c-min-rate=0 && ${whole}`,
    );

    await guest.shell(
      'drbdadm disconnect h2 && drbdsetup primary 2 && echo kept | dd of=/dev/drbd1 conv=fsync && echo lost | dd of=/dev/drbd2 conv=fsync',
    );
    expect(await link(2, 'discard')).toEqual([mentioning('Primary')]);
    await guest.shell('drbdsetup secondary 2');
    expect(await link(2, 'connect')).toEqual([]);
    await guest.shell(`until dmesg | grep -q Split-Brain; do sleep 0.2; done; ${until('cs:StandAlone')}`);
    const written = () => guest.shell(`dd if=${diskOf('DRBD2')} iflag=direct count=1 | head -c 4`);
    expect(await written()).toBe('lost');
    expect([await link(2, 'discard'), await link(1, 'connect')]).toEqual([[], []]);
    await guest.shell(whole);
    expect(await written()).toBe('kept');
  });

  it('distinguishes a full thin pool and a failed disk from healthy ones', async () => {
    await guest.shell(
      `vgcreate -y thin ${diskOf('THIN')} && lvcreate -y --errorwhenfull y -L 32M -V 64M -T thin/pool -n volume && ! dd if=/dev/zero of=/dev/thin/volume bs=1M oflag=direct`,
    );
    await guest.shell(`echo offline > /sys/block/${nameOf('DYING')}/device/state`);
    expect(await guest.order({ do: 'examine' })).toMatchObject({
      groups: expect.arrayContaining([{ what: mentioning('thin'), troubles: [mentioning('100%')] }]) as unknown,
      thinPools: [{ name: 'pool', usedPercent: 100, health: 'out_of_data' }],
      disks: expect.arrayContaining([
        expect.objectContaining({ path: diskOf('DYING'), troubles: [expect.any(String)] }),
        expect.objectContaining({ path: diskOf('OLD'), serial: 'OLD', troubles: [] }),
        expect.objectContaining({ serial: 'NVME1', temperatureCelsius: 50, troubles: [] }),
      ]) as unknown,
    });
  });

  it('moves a thin pool to other disks while it is in use', async () => {
    await guest.shell(
      `vgcreate -y moved ${diskOf('POOL1')} && lvcreate -y -l 100%FREE -T moved/data && lvcreate -y -V 64M -T moved/data -n volume && mkfs.ext4 -q /dev/moved/volume && mount /dev/moved/volume /mnt && cp /init /mnt && sync`,
    );
    const pool = { kind: 'lvm-thin', group: 'moved', volume: 'data' };
    const sizeOf = () => guest.shell('lvs --noheadings --units m --nosuffix -o lv_size moved/data');
    const before = Number(await sizeOf());
    expect(await guest.order({ do: 'arrange', pool, disks: wanted('POOL1', 'POOL2') })).toEqual(arranged);
    expect(Number(await sizeOf())).toBeGreaterThan(before * 1.8);
    expect(await guest.order({ do: 'arrange', pool, disks: wanted('POOL2', 'POOL3') })).toEqual(arranged);
    expect((await sendRequest({ do: 'look', disks: wanted('POOL1') })).disks[0]?.marks).toEqual([]);
    await guest.shell('echo 3 > /proc/sys/vm/drop_caches && cmp /init /mnt/init');
  });

  it('makes a full thin pool writable again with a disk that a failed command had already added', async () => {
    const pool = { kind: 'lvm-thin', group: 'thin', volume: 'pool' };
    await guest.shell(`vgextend thin ${diskOf('MORE')}`);
    expect(await guest.order({ do: 'compare', pool, disks: wanted('THIN', 'MORE') })).toEqual({
      ...arranged,
      hasIdleDisk: true,
    });
    expect(await guest.order({ do: 'arrange', pool, disks: wanted('THIN', 'MORE') })).toEqual(arranged);
    await guest.shell('dd if=/dev/zero of=/dev/thin/volume bs=1M seek=60 count=4 oflag=direct');
  });

  it('creates a mirror that survives a disk failure, and a second one after the repair', async () => {
    const pool = { kind: 'lvm-thin', group: 'safe', volume: 'data', mirror: true };
    const filled = "while dmsetup status --target raid | grep -qv ' AA '; do sleep 0.5; done";
    const pull = (serial: string) => `echo 1 > /sys/block/${nameOf(serial)}/device/delete`;
    expect(await guest.order({ do: 'make', pool, disks: wanted('M1', 'M2') })).toEqual({
      state: 'fresh',
      obstacles: [],
    });
    await guest.shell(
      `lvcreate -y -V 16M -T safe/data -n volume && ${filled} && ${pull('M1')} && dd if=/init of=/dev/safe/volume conv=fsync`,
    );
    expect(await guest.order({ do: 'examine' })).toMatchObject({
      groups: expect.arrayContaining([
        { what: mentioning('safe'), troubles: [expect.any(String)] },
        { what: mentioning('safe-data_tdata'), troubles: [expect.any(String)] },
      ]) as unknown,
    });
    expect(await guest.order({ do: 'arrange', pool, disks: wanted('M2', 'M3') })).toEqual(arranged);
    await guest.shell(filled);
    expect(await guest.order({ do: 'arrange', pool, disks: wanted('M2', 'M4') })).toEqual(arranged);
    await guest.shell(
      `${filled} && ${pull('M2')} && echo 3 > /proc/sys/vm/drop_caches && head -c $(wc -c < /init) /dev/safe/volume | cmp - /init`,
    );
  });

  it('creates LVM and ZFS pools without LINSTOR, and refuses a disk that is not empty', async () => {
    const thin = { kind: 'lvm-thin', group: 'local_a', volume: 'local_a_thinpool', isLocal: true };
    expect(await guest.order({ do: 'make', pool: thin, disks: wanted('NVME1') })).toEqual({
      state: 'fresh',
      obstacles: [],
    });
    // zfs-fuse is the only ZFS that Debian has for this kernel; Talos uses its own module.
    await guest.shell(
      'mkdir -p /usr/local/sbin /var/lock /var/run && ln -s /usr/lib/guest/zpool.sh /usr/local/sbin/zpool && zfs-fuse --no-kstat-mount </dev/null >/dev/null 2>&1; until zpool list; do sleep 0.5; done',
    );
    const pool = { kind: 'zfs', group: 'local_z', volume: 'none', mirror: true, isLocal: true };
    expect(await guest.order({ do: 'make', pool, disks: wanted('Z1', 'Z2') })).toEqual({
      state: 'used',
      obstacles: [],
    });
    expect((await sendRequest({ do: 'look', disks: wanted('Z1') })).disks[0]?.groups).toEqual(['local_z']);
    expect(await guest.order({ do: 'make', pool: { ...thin, group: 'other' }, disks: wanted('Z1') })).toEqual({
      state: 'absent',
      obstacles: [mentioning(diskOf('Z1'))],
    });
  });

  it('reports a degraded RAID array and a degraded ZFS pool', async () => {
    await guest.shell(
      `mdadm --create /dev/md1 --run --metadata=1.2 --level=1 --raid-devices=2 ${diskOf('MD')} missing && zpool offline local_z ${diskOf('Z1')}`,
    );
    expect(await guest.order({ do: 'examine' })).toMatchObject({
      groups: expect.arrayContaining([
        { what: mentioning('md1'), troubles: [expect.any(String)] },
        { what: mentioning('local_z'), troubles: [mentioning('DEGRADED')] },
      ]) as unknown,
    });
  });

  it('replaces the failed and the healthy disk of a ZFS mirror and adds a pair, keeping its data', async () => {
    const pool = { kind: 'zfs', group: 'local_z', volume: 'none', mirror: true, isLocal: true };
    await guest.shell('zfs create local_z/kept');
    for (const disks of [wanted('Z3', 'Z4'), wanted('Z3', 'Z4', 'Z5', 'Z6')])
      expect(await guest.order({ do: 'arrange', pool, disks })).toEqual(arranged);
    expect(await guest.shell('zfs list local_z/kept && zpool status')).toMatch(
      /state: ONLINE[^]*mirror-1[^]*No known data errors/,
    );
  });
});
