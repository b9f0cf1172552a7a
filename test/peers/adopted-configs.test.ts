import { beforeAll, describe, expect, it } from 'vitest';
import { diskOf, liveMachine } from '../../rack/adopt/live-machine.fixture.ts';
import { planAdoption } from '../../rack/adopt/plan-adoption.ts';
import type { Survey } from '../../rack/adopt/survey.ts';
import { readConfigFacts } from '../../talos/adopt/index.ts';
import { createSecrets, renderMachineConfig, type TalosSecrets } from '../../talos/index.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { VirtualClock } from '../fakes/virtual-clock.ts';
import { oracleVersions } from './config-oracle.ts';
import { type ForeignMachine, foreignConfigs, foreignSecrets, foreignStyles } from './foreign-configs.ts';
import { patchOracle, patchOracles } from './patch-oracle.ts';

const machines: readonly ForeignMachine[] = [
  { name: 'cp-1', role: 'controlplane', address: '10.0.0.11', link: 'eth0' },
  { name: 'cp-2', role: 'controlplane', address: '10.0.0.12', link: 'eth0' },
  { name: 'w-1', role: 'worker', address: '10.0.0.21', link: 'eth0' },
];
const network = { vip: '10.0.0.10', gateway: '10.0.0.1', prefixLength: 24 };

/** Each contract whose defaults differ from those of the one before it. */
const contracts = [0, 2, 3, 5, 6, 7, 8, 11, 12, 13, 14].map((minor) => `v1.${minor}`);

/** There is no generator for 1.15 yet, so its machines have been upgraded from 1.14. */
const releases = [
  ...oracleVersions.map((release) => ({ release, runs: release.talos })),
  { release: oracleVersions[3], runs: 'v1.15.0' },
];

let bundle: TalosSecrets;
beforeAll(async () => {
  bundle = await createSecrets({
    clock: Object.assign(new VirtualClock(), { now: () => new Date() }),
    random: trueRandom,
  });
});

describe.each(releases)('Talos $runs', ({ release, runs }) => {
  const own = contracts.slice(runs === release.talos ? 0 : -2, contracts.indexOf(release.contract) + 1);
  // Every style on the newest contract, and the styles in turn on the older ones.
  const cases = own.flatMap((contract, at) =>
    foreignStyles
      .filter((_, style) => contract === release.contract || (at + own.length) % foreignStyles.length === style)
      .map((style) => ({ contract, style })),
  );

  it.each(cases)('adopts $style configs of contract $contract', async ({ contract, style }) => {
    const { secretboxEncryptionSecret: key = '', ...others } = bundle;
    // Before 1.3, Secrets in etcd were encrypted with AES-CBC.
    const secrets = contracts.indexOf(contract) < 2 ? { ...others, aescbcEncryptionSecret: key } : bundle;
    const configs = await foreignConfigs({
      release,
      contract,
      style,
      kubernetes: '1.34.1',
      secrets,
      machines,
      ...network,
    });
    const live = machines.map((machine, at) => liveMachine({ ...machine, config: configs[at]! }, { version: runs }));
    const adoption = await planAdoption(
      { machines: live as unknown as Survey['machines'], unread: [] },
      'home',
      trueRandom,
    );
    const { spec } = adoption;
    expect(adoption.secrets).toEqual(secrets);

    const replacement = spec.machines[1]!;
    const added = { name: 'w-2', role: 'worker', address: '10.0.0.22', disk: { serial: 'DISK22' } } as const;
    const installs = [replacement, added].map((machine) =>
      renderMachineConfig({ spec, machine, secrets, installDisk: diskOf(machine.address), link: 'eth0' }),
    );
    const talos = await patchOracle(patchOracles.find(({ minor }) => minor === release.contract)!);
    const answer = await talos({
      patches: [...adoption.configs.values()].map((config) => ({ config, patches: [], ours: config })),
      configs: installs,
    });
    // A dry run reports no change if Talos encodes both configs alike.
    expect(answer.patches.map(({ ours }) => ours)).toEqual(configs);
    expect(answer.configs.map(({ loadError, errors }) => [loadError, ...errors].join(''))).toEqual(['', '']);
    expect(installs.map(readConfigFacts)).toMatchObject([
      { role: 'controlplane', hostname: expect.stringMatching(/^cp-2\b/) as string },
      { role: 'worker', hostname: expect.stringMatching(/^w-2\b/) as string, staticAddresses: ['10.0.0.22'], vips: [] },
    ]);
    expect(installs[0]).toContain('DISK12');

    const clear = [adoption.rackFile, ...adoption.patches.values()].join('\n');
    const keys = [secrets.trustdToken, secrets.bootstrapToken, secrets.clusterSecret, key];
    expect([...Object.values(foreignSecrets), ...keys, 'BEGIN', 'LS0t'].filter((one) => clear.includes(one))).toEqual(
      [],
    );
    const ofMachines = [...adoption.patches].flatMap(([path, text]) => (path.includes('/machines/') ? text : []));
    expect(ofMachines.join()).not.toMatch(/sysctls|kernel|registries|features|etcd|[kK]ubelet|discovery/);
    expect(ofMachines).toHaveLength(style === 'talosctl' ? 0 : machines.length);
  });
});
