import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { mentions } from '../../../test/fakes/mentions.ts';
import { renderDesiredConfig } from '../../change/desired-config.ts';
import { exampleRequest, exampleSpec } from '../../testing/example-request.ts';
import { trueRandom } from '../../testing/true-random.ts';
import { renderMachineConfig } from '../render-machine-config.ts';
import { checkPatches } from './check-patches.ts';

type Variation = Parameters<typeof exampleSpec>[0];

function requestWith(patches: readonly string[], variation: Variation = {}) {
  const rack = { ...variation.rack, patches: { controlplane: patches.map((inline) => ({ inline })) } };
  return exampleRequest('controlplane', exampleSpec({ ...variation, rack }));
}

function refusals(patches: readonly string[], variation?: Variation) {
  const { spec, machine } = requestWith(patches, variation);
  return checkPatches(spec, machine).refused;
}

const documentsOf = (patches: readonly string[], variation?: Variation): unknown[] =>
  parseAllDocuments(renderMachineConfig(requestWith(patches, variation))).map((one) => one.toJS() as unknown);
const kind = (name: string, body: string) => `{apiVersion: v1alpha1, kind: ${name}, ${body}}`;
const kubelet = 'machine: {kubelet: {extraArgs: {max-pods: "180"}}}';

describe('a kubelet patch across the step from Talos 1.13 to 1.14', () => {
  const running = renderMachineConfig(requestWith([kubelet]));

  it('stays valid, and changes nothing on the upgraded machine', () => {
    const request = requestWith([kubelet], { talos: 'v1.14.1' });
    expect(checkPatches(request.spec, request.machine)).toMatchObject({ refused: [], form: 'v1.13' });
    expect(renderDesiredConfig(running, request, trueRandom).changes).toEqual([]);
  });

  it('is refused for the upgraded machine once it is rewritten as a document', () => {
    const request = requestWith([kind('KubeletConfig', 'extraArgs: {max-pods: "180"}')], { talos: 'v1.14.1' });
    expect(checkPatches(request.spec, request.machine)).toMatchObject({ refused: [], form: 'v1.14' });
    expect(() => renderDesiredConfig(running, request, trueRandom)).toThrow(
      expect.objectContaining({ code: 'talos/layout-conflict' }),
    );
  });
});

it('keeps JSON patches working after Talos 1.11, also on paths that only talosctl generates', () => {
  const patch = '- {op: add, path: /machine/nodeLabels/tier, value: gold}';
  expect(refusals([patch])).toEqual([]);
  expect(documentsOf([patch])[0]).toMatchObject({ machine: { nodeLabels: { tier: 'gold' } } });
});

describe.each(['v1.11.6', 'v1.12.7', 'v1.13.9', 'v1.14.1', 'v1.15.0'])('on Talos %s', (talos) => {
  it.each([
    [
      'cluster: {etcd: {advertisedSubnets: [10.0.0.0/25]}}',
      { cluster: { etcd: { advertisedSubnets: ['10.0.0.0/25'] } } },
    ],
    ['machine: {time: {servers: [ntp.example]}}', { machine: { time: { servers: ['ntp.example'] } } }],
    [
      'machine: {network: {searchDomains: [lab.example]}}',
      { machine: { network: { searchDomains: ['lab.example'] } } },
    ],
    ['machine: {nodeLabels: {node.kubernetes.io/exclude-from-external-load-balancers: {$patch: delete}}}', {}],
    ['machine: {network: {kubespan: {enabled: true}}}', { machine: { network: { kubespan: { enabled: true } } } }],
    ['machine: {network: {hostname: node-1}}', {}],
    [
      'cluster: {proxy: {disabled: false}}',
      talos === 'v1.11.6' ? {} : { cluster: { proxy: { image: 'registry.k8s.io/kube-proxy:v1.34.1' } } },
    ],
    ['cluster: {network: {podSubnets: [10.64.0.0/16]}}', { cluster: { network: { podSubnets: ['10.64.0.0/16'] } } }],
  ])('takes %s', (patch, main) => {
    expect(refusals([patch], { talos })).toEqual([]);
    expect(documentsOf([patch], { talos })[0]).toMatchObject(main);
  });

  it.each<[string, RegExp, Variation?]>([
    ['cluster: {controlPlane: {endpoint: "https://api.example:6443"}}', /network\.endpoint/],
    ['machine: {network: {interfaces: [{interface: eth0, vip: {ip: 10.0.0.99}}]}}', /network\.vip/],
    ['machine: {features: {kubePrism: {port: 7446}}}', /KubePrism/],
    ['cluster: {controlPlane: {localAPIServerPort: 443}}', mentions(6443)],
    [
      'cluster: {network: {dnsDomain: lab.example}}',
      /cluster\.dnsDomain/,
      { rack: { platform: { profile: 'minimal' } } },
    ],
    ['cluster: {network: {podSubnets: [10.0.0.0/16]}}', mentions('10.0.0.0/24')],
    [
      'cluster: {etcd: {advertisedSubnets: [10.9.0.0/24]}}',
      /cluster\.etcdSubnets/,
      { cluster: { etcdSubnets: ['10.0.0.0/24'] } },
    ],
    [
      'machine: {files: [{op: create, path: /var/../etc/motd, content: x}]}',
      mentions('/var', '/etc/kubernetes/manifests'),
    ],
    ['machine: {kubelet: {image: "Registry/Kubelet::v1"}}', mentions('registry.example/name:tag')],
    [kind('UserVolumeConfg', 'name: data'), mentions('UserVolumeConfg', 'UserVolumeConfig')],
    ['{apiVersion: v1, kind: ConfigMap}', mentions('ConfigMap', 'Flux')],
  ])('refuses %s once, and not the patch after it', (patch, says, variation) => {
    const refused = refusals([patch, 'machine: {sysctls: {a.b: "1"}}'], { talos, ...variation });
    expect(refused).toMatchObject([{ index: 0, message: expect.stringMatching(says) as string }]);
  });
});

it("keeps the rack file's name servers when a patch adds search domains in the old syntax", () => {
  const [main] = documentsOf(['machine: {network: {searchDomains: [a.example]}}'], {
    network: { nameservers: ['10.0.0.53'] },
  });
  expect(main).toMatchObject({ machine: { network: { nameservers: ['10.0.0.53'] } } });
});

it('keeps KubePrism for the cluster agent, also with the CNI of Talos', () => {
  const patch = 'machine: {features: {kubePrism: {enabled: false}}}';
  const cluster = { cni: 'flannel' } as const;
  const rack = { clusterAgent: { image: 'registry.example/rackwright:1' } };
  expect(refusals([patch], { cluster })).toEqual([]);
  expect(refusals([patch], { cluster, rack })).toMatchObject([
    { message: expect.stringContaining('clusterAgent') as string },
  ]);
});

it('names network.timeServers if a patch replaces them', () => {
  const refused = refusals(['machine: {time: {servers: [b.example]}}'], { network: { timeServers: ['a.example'] } });
  expect(refused).toMatchObject([{ message: expect.stringContaining('network.timeServers') as string }]);
});

it('validates only the result of all patches', () => {
  const volume = (body: string) => kind('UserVolumeConfig', `name: data, ${body}`);
  const unfinished = volume('filesystem: {type: xfs}');
  expect(refusals([unfinished])).not.toEqual([]);
  expect(
    refusals([unfinished, volume('provisioning: {diskSelector: {match: "!system_disk"}, minSize: 1GiB}')]),
  ).toEqual([]);
});
