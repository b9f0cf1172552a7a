import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { renderMachineConfig } from '../../talos/config/render-machine-config.ts';
import { documentShape } from '../../talos/document/config-fields.ts';
import { checkPatches, createCa, createSecrets, renderSecretsFile, type TalosSecrets } from '../../talos/index.ts';
import { exampleRequest, exampleSpec } from '../../talos/testing/example-request.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { VirtualClock } from '../fakes/virtual-clock.ts';
import { configOracle, oracleVersions } from './config-oracle.ts';
import { documentExamples } from './document-examples.ts';
import { type PatchOracle, patchOracle, patchOracles } from './patch-oracle.ts';
import { mistakesIn, siteLayouts, stockPatches } from './patched-config-cases.ts';

const ports = { clock: Object.assign(new VirtualClock(), { now: () => new Date() }), random: trueRandom };

/** Kinds whose example contradicts the rack file, or needs other documents. */
const notPatchable =
  /^(Kube(Cluster|Network|Prism|APIServerCA|AggregatorCA|ServiceAccount|EtcdEncryption|APIServer)|Etcd|Hostname|Layer2VIP|Unattended|DiscoveryIdentity)/;

describe.each(patchOracles)('Talos $talos', (version) => {
  let oracle: PatchOracle;
  let secrets: TalosSecrets;
  let stock: string;

  beforeAll(async () => {
    oracle = await patchOracle(version);
    secrets = await createSecrets(ports);
    const generator = await configOracle(oracleVersions.find(({ contract }) => contract === version.minor)!);
    const generate = { clusterName: 'rack-1', endpoint: 'https://10.0.0.10:6443', kubernetesVersion: '1.34.1' };
    const { generated } = await generator({ contract: version.minor, secrets: renderSecretsFile(secrets), generate });
    // talosctl adds the install disk, which its generator leaves empty.
    const { patches } = await oracle({
      patches: [{ config: generated!.controlplane, patches: [installDisk(generated!.controlplane)], ours: '' }],
    });
    stock = patches[0]!.patched;
  });

  const talosErrors = async (configs: readonly string[]) =>
    (await oracle({ configs })).configs.map(({ loadError, errors }) => [loadError, ...errors].join(' ').trim());

  /** Lists the cases that Rackwright accepts and Talos rejects, or that work on a stock config and are refused. */
  async function disagreements(cases: readonly (readonly string[])[]) {
    const onStock = (await oracle({ patches: cases.map((patches) => ({ config: stock, patches, ours: '' })) })).patches;
    const stockErrors = await talosErrors(onStock.map(({ patched }) => patched));
    const ours = cases.map((patches) => {
      const spec = exampleSpec({
        talos: version.talos,
        rack: { patches: { all: patches.map((inline) => ({ inline })) } },
      });
      const request = { ...exampleRequest('controlplane', spec), secrets };
      const { refused } = checkPatches(spec, request.machine);
      return { refused, config: refused.length === 0 ? renderMachineConfig(request) : '' };
    });
    const ourErrors = await talosErrors(ours.map(({ config }) => config));
    const accepted = ours.filter(({ refused }) => refused.length === 0).length;
    const found = ours.flatMap(({ refused: [first] }, at) => {
      const patches = cases[at]!.join('---\n');
      if (first === undefined) return ourErrors[at] === '' ? [] : { patches, talos: ourErrors[at] };
      return onStock[at]!.error !== '' || stockErrors[at] !== ''
        ? []
        : { patches, ours: `${first.path} ${first.message}` };
    });
    return { found, accepted };
  }

  it('agrees in both directions on combinations of common patches', async () => {
    const cases = fc.sample(fc.shuffledSubarray([...stockPatches], { minLength: 1, maxLength: 4 }), {
      numRuns: 150,
      seed: 27,
    });
    const { found, accepted } = await disagreements([...stockPatches.map((one) => [one]), ...cases]);
    expect(found).toEqual([]);
    expect(accepted).toBeGreaterThan(80);
  });

  it('agrees in both directions on documents with one value changed or removed', async () => {
    const examples = Object.entries(
      documentExamples(await createCa({ kind: 'ecdsa-p256', organization: 'test' }, ports)),
    )
      .filter(([kind]) => documentShape(version.minor, kind) !== undefined && !notPatchable.test(kind))
      .flatMap(([kind, all]) => all.map((fields) => ({ apiVersion: 'v1alpha1', kind, ...fields })));
    const changed = fc.sample(fc.constantFrom(...examples.flatMap(mistakesIn)), { numRuns: 700, seed: 27 });
    const { found, accepted } = await disagreements(
      [...examples, ...changed].map((one) => [stringify(one, { version: '1.1', aliasDuplicateObjects: false })]),
    );
    expect(found).toEqual([]);
    expect(accepted).toBeGreaterThan(60);
  });

  it('accepts the configs of routed, dual-stack, bridged and encrypted machines', async () => {
    const configs = siteLayouts.map((layout) => {
      const request = exampleRequest('controlplane', exampleSpec({ talos: version.talos, ...layout }));
      return renderMachineConfig({ ...request, secrets, bondMembers: [['enp8s0', 'enp9s0']] });
    });
    const request = exampleRequest('worker', exampleSpec({ talos: version.talos }));
    const { serial: _, wwid: __, ...disk } = request.installDisk;
    configs.push(renderMachineConfig({ ...request, secrets, installDisk: { ...disk, slot: 'pci-0000:00:04.0' } }));
    expect(await talosErrors(configs)).toEqual(configs.map(() => ''));
  });
});

const installDisk = (config: string): string =>
  config.includes('kind: UnattendedInstallConfig')
    ? '{apiVersion: v1alpha1, kind: UnattendedInstallConfig, provisioning: {diskSelector: {match: "disk.size > 0u"}}}'
    : config.includes('kind: KubeClusterConfig')
      ? 'debug: false'
      : 'machine: {install: {disk: /dev/sda}}';
