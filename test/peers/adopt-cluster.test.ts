import { mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { minutes } from '../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import {
  connectTalos,
  createAdminKeys,
  createSecrets,
  renderTalosconfig,
  type TalosClient,
} from '../../talos/index.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { expectExit } from '../sim/harness/expect-exit.ts';
import type { TestRack } from '../sim/harness/start-test-rack.ts';
import { etcdMemberNames } from '../sim/harness/with-installed-cluster.ts';
import { allWipes, withMachine, withTestRack } from '../sim/harness/with-test-rack.ts';
import { oracleVersions } from './config-oracle.ts';
import { type ForeignCluster, foreignConfigs, foreignSecrets } from './foreign-configs.ts';

type Setup = Pick<ForeignCluster, 'release' | 'contract' | 'style'> & { controlPlanes: number; workers: number };

const rackFile = 'home/rack.yaml';
const upgraded = 'v1.13.9';
const plain = { isPlain: true } as const;

/** Sets up a cluster as talosctl would. One more control plane stays in maintenance mode, as if booted from an ISO. */
function withForeignCluster(number: number, setup: Setup, body: (testRack: TestRack) => Promise<void>): Promise<void> {
  const size = { controlPlanes: setup.controlPlanes + 1, workers: setup.workers, talosVersion: setup.release.talos };
  const spare = withMachine(`cp-${size.controlPlanes}`, { talosVersion: upgraded });
  // This rack file serves only to boot the machines into maintenance mode.
  const changeFile = (text: string) =>
    resizeRackFile(text, size)
      .replaceAll('role: controlplane', 'role: worker')
      .replace('role: worker', 'role: controlplane');
  return withTestRack(
    number,
    { speed: 60, change: (scenario) => spare(resizeScenario(scenario, size)), changeFile },
    async (testRack) => {
      const { scenario, clock, folder } = testRack;
      const used = scenario.machines.filter(({ name }) => name !== 'stranger' && name !== `cp-${size.controlPlanes}`);
      await testRack.up(['--dry-run']);
      const ports = { clock, random: trueRandom };
      const secrets = await createSecrets(ports);
      const machines = used.map(({ name, link, leasedAddress }) => ({
        name,
        link,
        role: name.startsWith('cp') ? ('controlplane' as const) : ('worker' as const),
        address: leasedAddress.replace(/\.1(\.\d+)$/, '.0$1'),
      }));
      const network = { vip: `127.${number}.0.10`, gateway: `127.${number}.0.1`, prefixLength: 8 };
      const configs = await foreignConfigs({ ...setup, ...network, kubernetes: '1.33.4', secrets, machines });
      const call = async (
        target: Parameters<typeof connectTalos>[0],
        use: (client: TalosClient) => Promise<unknown>,
      ) => {
        const client = connectTalos(target);
        await use(client).finally(() => client.close());
      };
      for (const [at, { leasedAddress: address }] of used.entries())
        await call({ address }, (client) => client.applyConfiguration({ config: configs[at]!, mode: 'AUTO' }));
      await clock.sleep(minutes(3));
      const keys = await createAdminKeys(secrets, ports);
      await call({ address: machines[0]!.address, keys }, (client) => client.bootstrap());
      await clock.sleep(minutes(4));
      await writeFile(
        join(folder, 'talosconfig'),
        renderTalosconfig({ cluster: 'home', endpoints: [network.vip, machines[0]!.address], keys }),
      );
      await body(testRack);
    },
  );
}

const adopt = (testRack: TestRack, path = rackFile) =>
  testRack.run(['adopt', path, '--talosconfig', 'talosconfig', '-o', 'json'], plain);

async function editRackFile(
  { folder }: TestRack,
  changes: readonly (readonly [path: unknown[], value: unknown])[],
): Promise<void> {
  const document = parseDocument(await readFile(join(folder, rackFile), 'utf8'));
  for (const [path, value] of changes) document.setIn(path, value);
  await writeFile(join(folder, rackFile), document.toString());
}

it('adopts a talhelper cluster of an old contract, upgrades it and replaces a control plane', () =>
  withForeignCluster(
    117,
    { release: oracleVersions[1], contract: 'v1.7', style: 'talhelper', controlPlanes: 3, workers: 1 },
    async (testRack) => {
      const { rack, folder, scenario } = testRack;
      await mkdir(join(folder, 'home/patches'), { recursive: true });
      await writeFile(join(folder, 'home/patches/all.yaml'), 'mine');
      const refused = await adopt(testRack);
      expect([refused.exitCode, refused.err]).toEqual([4, expect.stringContaining('bin/rack-file-there')]);
      expect(await readdir(join(folder, 'home'), { recursive: true })).toEqual(['patches', 'patches/all.yaml']);
      await rename(join(folder, 'home'), join(folder, 'mine'));

      const before = rack.statistics();
      const adopted = await adopt(testRack);
      expectExit(adopted, 0);
      const report = JSON.parse(adopted.out) as { files: string[] };
      expect(report).toMatchObject({
        rack: 'home',
        verified: ['cp-1', 'cp-2', 'cp-3', 'node-1'],
        warnings: [],
        drift: [],
      });
      expect(rack.statistics().machines).toEqual(before.machines);
      for (const name of report.files)
        for (const secret of Object.values(foreignSecrets))
          expect((await testRack.file(name)).text).not.toContain(secret);
      expectExit(await testRack.run(['diff', rackFile], plain), 0);
      expectExit(await testRack.run(['status', rackFile], plain), 0);

      await editRackFile(testRack, [
        [['talos', 'version'], upgraded],
        [['kubernetes', 'version'], 'v1.34.1'],
      ]);
      expectExit(await testRack.run(['upgrade', rackFile, '--yes']), 0);
      expect(rack.statistics().machines.get('node-1')?.upgrades).toEqual([upgraded]);

      await rack.machine('cp-2').powerOff();
      const spare = scenario.machines.find(({ name }) => name === 'cp-4')!;
      await editRackFile(testRack, [
        [['machines', 1, 'mac'], spare.mac],
        [['machines', 1, 'disk', 'serial'], spare.disks[0]?.serial],
        [['network', 'trustedBecause'], 'loopback traffic never leaves this computer'],
      ]);
      const wipes = allWipes(testRack);
      const replace = [
        'node',
        'replace',
        'cp-2',
        rackFile,
        '--address',
        spare.leasedAddress,
        '--yes',
        '--confirm',
        'cp-2',
      ];
      expectExit(await testRack.run(replace), 0);
      expect([etcdMemberNames(testRack), allWipes(testRack)]).toEqual([['cp-1', 'cp-2', 'cp-3'], wipes + 1]);
      expectExit(await testRack.run(['diff', rackFile], plain), 0);
    },
  ));

it('adopts a Cozystack cluster with two control planes and a dead worker, and removes that worker', () =>
  withForeignCluster(
    118,
    { release: oracleVersions[3], contract: 'v1.14', style: 'cozystack', controlPlanes: 2, workers: 2 },
    async (testRack) => {
      await testRack.rack.machine('node-2').powerOff();
      await testRack.clock.sleep(minutes(2));
      const adopted = await adopt(testRack);
      expectExit(adopted, 2);
      expect(JSON.parse(adopted.out)).toMatchObject({
        verified: ['cp-1', 'cp-2', 'node-1'],
        warnings: [{ kind: 'unread', machines: ['node-2'] }, { kind: 'even-control-planes' }],
        drift: [],
      });
      expectExit(await testRack.run(['node', 'remove', 'node-2', rackFile, '--yes', '--confirm', 'node-2']), 0);
      const again = await adopt(testRack, 'again/rack.yaml');
      expectExit(again, 0);
      expect(JSON.parse(again.out)).toMatchObject({ verified: ['cp-1', 'cp-2', 'node-1'] });
    },
  ));
