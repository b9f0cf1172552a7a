import { describe, expect, it } from 'vitest';
import { needsEviction } from '../../../agent/disruption/drain/pod.ts';
import { agentObjects } from '../../../cluster/catalog/cluster-agent/agent-objects.ts';
import { platformLayers } from '../../../cluster/delivery/layers.ts';
import { dig, digList } from '../../../cluster/index.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { rackFileFrom } from '../../../rack/file/desired-state.ts';
import { loadRackFile } from '../../../rack/file/load-rack-file.ts';
import { renderDemoRackFile } from '../../../simulator/render-demo-rack-file.ts';
import { patchLayersOf } from '../../../talos/index.ts';
import { createAgeIdentity, encryptSecrets } from '../../../talos/keys/secrets/encrypt-secrets.ts';

const ports = { dhcp: 1067, proxyDhcp: 4011, tftp: 1069, http: 8080 };
const base = renderDemoRackFile({ ukiPath: 'talos.efi', fluxManifestPath: 'flux.yaml', ports });
const recipients = `secrets: { file: demo.age, recipients: [age1${'q'.repeat(58)}] }`;
const agent = (level: string) => `clusterAgent: { image: registry.example/rackwright:1, level: ${level} }`;
const patches = `patches:
  all:
    - file: env.yaml
    - inline: { machine: { sysctls: { vm.swappiness: 010 } } }`;
const env = { TOKEN: 'hunter2-hunter2' };

async function load(...lines: string[]): Promise<RackSpec> {
  const files = {
    readText: async (path: string) =>
      path === '/git/env.yaml' ? 'machine:\n  env:\n    TOKEN: ${TOKEN}\n' : undefined,
  };
  return (
    await loadRackFile({ file: 'rack.yaml', text: [base, ...lines].join('\n'), directory: '/git' }, files, { env })
  ).spec;
}

async function loadInPod({ desiredState = {} }: RackSpec, variables = {}): Promise<RackSpec> {
  const source = { file: 'rack.yaml', text: rackFileFrom(desiredState).text, directory: '/pod' };
  return (await loadRackFile(source, { readText: async () => undefined }, { env: variables })).spec;
}

describe('the Rack resource', () => {
  it('gives each machine the same patches without the files in git, and holds no expanded variable', async () => {
    const spec = await load(agent('manage'), recipients, patches);
    const layersOf = (one: RackSpec) =>
      one.machines.map((machine) =>
        Object.values(patchLayersOf(one, machine)).map((all) => all.map(({ text }) => text)),
      );
    expect(layersOf(await loadInPod(spec, env))).toEqual(layersOf(spec));
    expect(JSON.stringify(agentObjects(spec))).not.toContain(env.TOKEN);
  });

  it('refuses a patch that is encrypted with age, because the agent has no such key', async () => {
    const identity = await createAgeIdentity();
    const encrypted = await encryptSecrets('machine: { sysctls: { vm.swappiness: "1" } }', identity);
    const text = [base, agent('manage'), recipients, 'patches: { all: [{ file: all.age }] }'].join('\n');
    const loading = loadRackFile(
      { file: 'rack.yaml', text, directory: '/git' },
      { readText: async (path) => (path === '/git/all.age' ? encrypted : undefined) },
      { identities: async () => [identity] },
    );
    await expect(loading).rejects.toMatchObject({ places: [{ path: 'patches.all[0]' }] });
  });

  it('needs no variables at level watch', async () => {
    expect((await loadInPod(await load(agent('watch'), patches))).patches?.all).toEqual([]);
  });
});

describe('clusterAgent in the rack file', () => {
  it.each([
    ['watch', ['os:reader', 'os:etcd:backup'], false],
    ['manage', ['os:admin'], true],
  ])(
    'at level %s opens the Talos API on control planes only, and grants no more than it needs',
    async (level, roles, mayEvict) => {
      const spec = await load(agent(level), recipients);
      for (const machine of spec.machines)
        expect(JSON.stringify(patchLayersOf(spec, machine)).includes(roles[0]!)).toBe(machine.role === 'controlplane');
      const { workload } = agentObjects(spec);
      const resources = workload.flatMap((one) => digList(one, 'rules')).flatMap((rule) => digList(rule, 'resources'));
      expect(
        dig(
          workload.find(({ apiVersion }) => apiVersion.startsWith('talos.dev')),
          'spec',
          'roles',
        ),
      ).toEqual(roles);
      expect(['pods/eviction', 'secrets', '*'].map((one) => resources.includes(one))).toEqual([mayEvict, false, false]);
    },
  );

  it('adds two replicas and then the Rack to the platform, and a drain does not evict them', async () => {
    const layers = platformLayers(await load(agent('watch'), 'platform: { profile: none }'));
    const deployment = layers
      .find(({ id }) => id === 'cluster-agent')
      ?.objects.find(({ kind }) => kind === 'Deployment');
    expect(dig(deployment, 'spec', 'replicas')).toBe(2);
    expect(layers.at(-1)).toMatchObject({ needs: ['cluster-agent'], objects: [{ kind: 'Rack' }] });
    const metadata = { ...deployment!.metadata, ...(dig(deployment, 'spec', 'template', 'metadata') as object) };
    expect(needsEviction({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName: 'cp-1' } }, 'cp-1')).toBe(false);
  });

  it('lets a replica start on a cordoned node and stay on a rebooting one, but not start on that', async () => {
    const deployment = agentObjects(await load(agent('watch'))).workload.find(({ kind }) => kind === 'Deployment');
    const tolerations = digList(deployment, 'spec', 'template', 'spec', 'tolerations');
    expect(Object.fromEntries(tolerations.map((one) => [dig(one, 'key'), dig(one, 'effect')]))).toEqual({
      'node-role.kubernetes.io/control-plane': 'NoSchedule',
      'node.kubernetes.io/unschedulable': 'NoSchedule',
      'node.kubernetes.io/not-ready': 'NoExecute',
      'node.kubernetes.io/unreachable': 'NoExecute',
    });
  });

  it.each([
    ['clusterAgent', [agent('manage')]],
    ['clusterAgent.approval', [agent('watch, approval: automatic')]],
    ['clusterAgent.window', [agent('watch, window: tonight')]],
    ['clusterAgent.level', [agent('manage'), recipients, 'airGap: { address: 127.0.0.250 }']],
    ['hooks[0].program', [agent('manage'), recipients, 'hooks: [{ name: a, when: before-run, program: [check] }]']],
  ])('is refused at %s if the agent could not follow it', async (path, lines) => {
    const { places } = await load(...lines).then(() => ({ places: [] }), faultFrom);
    expect(places.map((place) => place.path)).toEqual([path]);
  });
});
