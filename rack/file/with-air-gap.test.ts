import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { dig, renderTree } from '../../cluster/index.ts';
import { rackText } from '../../test/catalog/rack-text.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { loadRackFile } from './load-rack-file.ts';
import { renderConfigs } from './render-configs.ts';

const machines = [1, 2, 3, 4].map((number) => ({
  name: `m-${number}`,
  role: number === 4 ? 'worker' : 'controlplane',
  mac: `52:54:00:00:00:0${number}`,
  address: `10.0.0.1${number}`,
  disk: { serial: 'S' },
}));
const load = (keys: object) =>
  loadRackFile(
    { file: 'rack.yaml', directory: '/', text: rackText({ machines, airGap: { address: '10.0.0.2' }, ...keys }) },
    new MemoryFiles(),
  );

async function documentsOf(name: string, keys: object = {}): Promise<unknown[]> {
  const [config] = renderConfigs((await load({ platform: undefined, ...keys })).spec, name);
  return parseAllDocuments(config?.text ?? '').map((one) => one.toJS() as unknown);
}

const ofKind = (documents: unknown[], kind: string) => documents.filter((one) => dig(one, 'kind') === kind);
const urls = (...hosts: number[]) => hosts.map((host) => `http://10.0.0.${host}:5050`);

describe('airGap', () => {
  it('makes a control plane pull from itself, its peers and last the bundle server, and never from upstream', async () => {
    const mirrors = { 'quay.io': { endpoints: ['https://mirror.lab/v2/quay'], overridePath: true } };
    expect(ofKind(await documentsOf('m-2', { registries: { mirrors } }), 'RegistryMirrorConfig')).toMatchObject([
      { name: '*', skipFallback: true, endpoints: urls(12, 13, 11, 2).map((url) => ({ url })) },
      {
        name: 'quay.io',
        endpoints: [...urls(12, 13, 11, 2).map((url) => `${url}/v2`), 'https://mirror.lab/v2/quay'].map((url) => ({
          url,
        })),
      },
    ]);
  });

  it.each(['v1.11.6', 'v1.13.9', 'v1.14.1'])(
    'runs the registry only on the control planes of Talos %s, with a boot timeout',
    async (version) => {
      const podsOf = (all: unknown[]) =>
        [dig(all[0], 'machine', 'pods'), ...all.map((one) => dig(one, 'pod'))].flat().filter(Boolean);
      const [controlPlane, worker] = [
        await documentsOf('m-1', { talos: { version } }),
        await documentsOf('m-4', { talos: { version } }),
      ];
      expect(podsOf(controlPlane)).toMatchObject([{ spec: { hostNetwork: true, volumes: [{ hostPath: {} }] } }]);
      expect(podsOf(worker)).toEqual([]);
      const servers = ['10.0.0.2', '10.0.0.11', '10.0.0.12', '10.0.0.13'];
      expect(ofKind(worker, 'TimeSyncConfig')[0] ?? dig(worker[0], 'machine', 'time')).toMatchObject({
        bootTimeout: '30s',
        ...(version === 'v1.11.6' ? { servers } : { ntp: { servers } }),
      });
    },
  );

  it("keeps the site's own time servers", async () => {
    const network = { interface: 'eth1', subnet: '10.0.0.0/24', vip: '10.0.0.10', timeServers: ['10.0.0.3'] };
    const documents = await documentsOf('m-1', { network });
    expect(ofKind(documents, 'TimeSyncConfig')).toMatchObject([{ bootTimeout: '30s', ntp: { servers: ['10.0.0.3'] } }]);
    expect(JSON.stringify(documents)).not.toContain('--sntp');
  });

  it('leaves no source of the full platform outside the rack', async () => {
    const { spec } = await load({ platform: { profile: 'full' } });
    const text = renderTree(spec)
      .flatMap(({ path, text }) => (path.startsWith('platform/charts/') ? [] : text))
      .join('\n');
    const hosts = [...text.matchAll(/^(?: {2}url:| *-| +oci:) "?(?:oci|https?):\/\/([^/\s]+)\//gm)].map(
      ([, host]) => host,
    );
    expect(hosts.length).toBeGreaterThan(30);
    expect(new Set(hosts)).toEqual(new Set(['10.0.0.10:5050']));
  });

  it.each([
    { address: '10.0.0.11' },
    { address: '10.0.0.10' },
    { address: '10.9.0.2' },
    { address: '10.0.0.2', port: 6443 },
  ])('rejects %j', async (airGap) => {
    await expect(load({ airGap })).rejects.toMatchObject({ code: 'installer/rack-file-invalid' });
  });
});
