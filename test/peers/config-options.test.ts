import { beforeAll, describe, expect, it } from 'vitest';
import { SecretText } from '../../core/values/secret-text.ts';
import { isContractAtLeast, type TalosContract } from '../../talos/document/talos-contract.ts';
import { createSecrets, renderMachineConfig, type TalosSecrets } from '../../talos/index.ts';
import { exampleDisk, exampleRequest, exampleSpec } from '../../talos/testing/example-request.ts';
import { parseConfigText } from '../../talos/testing/parse-config-text.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { VirtualClock } from '../fakes/virtual-clock.ts';
import { configOracle, type Oracle, oracleVersions } from './config-oracle.ts';

/** Go validates certificates against the real time. */
const clock = Object.assign(new VirtualClock(), { now: () => new Date() });

const disk = { name: exampleDisk.name, serial: exampleDisk.serial, wwid: exampleDisk.wwid, transport: 'nvme' };
const modes = ['balance-rr', 'active-backup', 'balance-xor', 'broadcast', '802.3ad', 'balance-tlb', 'balance-alb'];
const bonded = (mode: string) => ({
  mtu: 9000,
  bond: {
    mode,
    members: [{ name: 'enp*' }],
    hashPolicy: 'layer2+3',
    ...(mode === '802.3ad' ? { lacpRate: 'fast' } : {}),
  },
  vlan: 20,
  vlans: [
    { id: 30, dhcp: true, mtu: 1500 },
    { id: 40, routes: [{ to: '10.50.0.0/16', via: '10.40.0.1' }] },
  ],
  links: [{ name: 'enp3s0', dhcp: true }],
});
const registries = {
  mirrors: {
    'docker.io': { endpoints: ['http://10.0.0.2:5000', 'https://mirror.lab/v2/hub'], overridePath: true },
    '*': { endpoints: ['https://mirror.lab'], fallback: false },
  },
};
const patches = {
  all: [
    {
      inline:
        'machine: {sysctls: {vm.max_map_count: "262144"}}\n---\napiVersion: v1alpha1\nkind: KmsgLogConfig\nname: one\nurl: tcp://10.0.0.1:1/\n',
    },
  ],
  worker: [{ inline: 'machine: {kernel: {modules: [{name: drbd}]}}' }],
};
/** An API server argument. Since 1.14 the API server has its own document. */
const argument = 'extraArgs: {audit-log-maxage: "30"}';
const patchesFor = (contract: TalosContract) => ({
  ...patches,
  controlplane: [
    {
      inline: isContractAtLeast(contract, 'v1.14')
        ? `apiVersion: v1alpha1\nkind: KubeAPIServerConfig\n${argument}\n`
        : `cluster: {apiServer: {${argument}}}`,
    },
  ],
});

describe.each(oracleVersions)('Talos $talos', (version) => {
  const { contract } = version;
  const release = `${contract}.0`;
  let oracle: Oracle;
  let secrets: TalosSecrets;

  beforeAll(async () => {
    [oracle, secrets] = await Promise.all([configOracle(version), createSecrets({ clock, random: trueRandom })]);
  });

  const evaluate = async (yaml: string) => (await oracle({ configs: [{ yaml, disks: [disk] }] })).configs[0]!;
  const configOf = (role: 'controlplane' | 'worker', variation: Parameters<typeof exampleSpec>[0], bundle = secrets) =>
    renderMachineConfig({ ...exampleRequest(role, exampleSpec({ talos: release, ...variation })), secrets: bundle });

  it.each(modes)(
    'accepts and correctly parses a %s bond with VLANs, mirrors, failure domains and patches',
    async (mode) => {
      for (const role of ['controlplane', 'worker'] as const) {
        const machine = {
          network: bonded(mode),
          failureDomain: { rack: 'a1', pdu: 'p1' },
          storage: [{ serial: 'DATA' }],
        };
        const variation = {
          network: { gateway: '10.0.0.1' },
          rack: { registries, patches: patchesFor(contract) },
          machine,
        };
        const verdict = await evaluate(configOf(role, variation));
        expect(verdict).toMatchObject({ error: '', warnings: [] });
        expect(verdict.understood).toMatchObject({
          installDisks: [exampleDisk.name],
          nodeLabels: { 'topology.kubernetes.io/zone': 'a1', 'rackwright.dev/pdu': 'p1' },
        });
        const own = { addresses: [role === 'controlplane' ? '10.0.0.11/24' : '10.0.0.12/24'], gateways: ['10.0.0.1'] };
        if (isContractAtLeast(contract, 'v1.12')) {
          expect(verdict.understood).toMatchObject({
            links: {
              bond0: { addresses: [] },
              'bond0.20': own,
              'bond0.40': { gateways: [] },
              enp3s0: { addresses: [] },
            },
            vips: role === 'controlplane' ? { '10.0.0.10': 'bond0.20' } : {},
          });
        }
        const [main] = parseConfigText(verdict.encoded);
        expect(main).toMatchObject({ machine: { sysctls: { 'vm.max_map_count': '262144' } } });
        expect(verdict.encoded).toContain(role === 'worker' ? 'name: drbd' : 'audit-log-maxage: "30"');
      }
    },
  );

  it('accepts a proxy, extra CAs, and a login and CA for a registry', async () => {
    const loaded = { password: new SecretText('p@ss: word'), ca: new SecretText(secrets.osCa.crt) };
    const access = { username: 'rack', password: '${PASSWORD}', caFile: 'ca.pem', loaded };
    const spec = {
      ...exampleSpec({ talos: release }),
      egress: { proxy: 'http://proxy.lab:3128', ...access },
      registries: { ...exampleSpec({ rack: { registries } }).registries!, hosts: { 'mirror.lab:5000': access } },
    };
    const verdict = await evaluate(renderMachineConfig({ ...exampleRequest('controlplane', spec), secrets }));
    expect(verdict).toMatchObject({ error: '', warnings: [] });
    for (const part of ['http://rack:p%40ss%3A%20word@proxy.lab:3128', 'TrustedRootsConfig', 'p@ss: word'])
      expect(verdict.encoded).toContain(part);
  });

  it('accepts DHCP, a schematic, kubelet and etcd subnets, and an AES-CBC secret', async () => {
    const { secretboxEncryptionSecret, ...rest } = secrets;
    const older: TalosSecrets = { ...rest, aescbcEncryptionSecret: secretboxEncryptionSecret! };
    const cluster = { kubeletSubnets: ['10.0.0.0/25'], etcdSubnets: ['10.0.0.0/26'] };
    const talos = { version: release, schematic: { customization: { extraKernelArgs: ['console=ttyS1'] } } };
    const variation = { cluster, machine: { network: { dhcp: true } }, rack: { talos } };
    const verdict = await evaluate(configOf('controlplane', variation, older));
    expect(verdict).toMatchObject({ error: '', warnings: [] });
    expect(verdict.encoded).toContain(isContractAtLeast(contract, 'v1.14') ? 'aescbc:' : 'aescbcEncryptionSecret:');
    expect(verdict.understood).toMatchObject({
      kubeletSubnets: ['10.0.0.0/25', '!10.0.0.10/32'],
      controlPlane: { etcdSubnets: ['10.0.0.0/26'], etcdListens: null },
      installImage: expect.stringMatching(/^factory\.talos\.dev\/metal-installer\/[0-9a-f]{64}:v1\.\d+\.0$/) as string,
    });
  });
});
