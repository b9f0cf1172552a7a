import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { catalog } from '../../cluster/catalog/catalog.ts';
import { layerKustomization } from '../../cluster/delivery/layer-kustomization.ts';
import { platformLayers } from '../../cluster/delivery/layers.ts';
import { connectKube, type KubeClient, type KubeObject } from '../../cluster/index.ts';
import { isEstablished } from '../../cluster/kube/readiness.ts';
import { type KubeTransport, openTransport } from '../../cluster/kube/wire/kube-transport.ts';
import { csiNodeObjects } from '../../cluster/services/kinds/machines/csi-node.ts';
import { allServiceObjects } from '../catalog/all-services.ts';
import { rackWith } from '../catalog/rack-with.ts';
import { createKubeCredentials } from '../fakes/kube-credentials.ts';
import { hangLimit } from '../runner/hang-limit.ts';
import { buildControlPlane } from './kube-apiserver/build-control-plane.ts';
import { type ControlPlane, startControlPlane } from './kube-apiserver/start-control-plane.ts';
import { buildHelm } from './services/build-helm.ts';
import { renderAllServices } from './services/render-releases.ts';

const definitions = new URL('../catalog/definitions/', import.meta.url);
const everything = { with: catalog.map(({ id }) => id), serviceAddresses: ['10.0.0.200-10.0.0.220'] };

let server: ControlPlane;
let client: KubeClient;
let transport: KubeTransport;

beforeAll(async () => {
  await buildHelm();
  const credentials = await createKubeCredentials();
  server = await startControlPlane(await buildControlPlane(), credentials);
  const kubeconfig = await credentials.kubeconfig(server.port);
  client = connectKube(kubeconfig);
  transport = openTransport(kubeconfig);
  await vi.waitUntil(() => client.readyz().catch(() => false), { timeout: hangLimit, interval: 200 });
  const all = readdirSync(definitions).map(
    (name) => parse(readFileSync(new URL(name, definitions), 'utf8')) as KubeObject,
  );
  for (const one of all) await client.apply(one);
  const isServed = async ({ apiVersion, kind, metadata }: KubeObject) => {
    const there = await client.get(apiVersion, kind, metadata.name);
    return there !== undefined && isEstablished(there);
  };
  await vi.waitUntil(async () => (await Promise.all(all.map(isServed))).every(Boolean), { timeout: hangLimit });
});
afterAll(async () => {
  await Promise.all([client.close(), transport.close()]);
  await server.stop();
});

/** The plural resource names of an API group as the server lists them, and whether they are namespaced. */
async function resourceOf({ apiVersion, kind }: KubeObject) {
  const root = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;
  const answer = JSON.parse(await transport.send({ method: 'GET', path: root, what: `list ${apiVersion}` })) as {
    resources: { kind: string; name: string; namespaced: boolean }[];
  };
  const found = answer.resources.find((one) => one.kind === kind && !one.name.includes('/'));
  if (found === undefined) throw new Error(`${apiVersion} ${kind} is not served`);
  return { root, ...found };
}

/** Applies an object as a strict dry run, and returns the API server's complaint about any unknown or invalid field. */
async function refusalOf(object: KubeObject): Promise<string | undefined> {
  const { root, name, namespaced } = await resourceOf(object);
  const { namespace = 'default' } = object.metadata;
  const path = `${root}${namespaced ? `/namespaces/${namespace}` : ''}/${name}/${object.metadata.name}`;
  const query = 'fieldManager=test&dryRun=All&fieldValidation=Strict';
  return transport
    .send({
      method: 'PATCH',
      path: `${path}?${query}`,
      contentType: 'application/apply-patch+yaml',
      body: JSON.stringify(object),
      what: `apply ${object.kind} ${object.metadata.name}`,
    })
    .then(
      () => undefined,
      (thrown: unknown) => (thrown as Error).message,
    );
}

describe('the real kube-apiserver', () => {
  /** Most objects do not depend on the node count, and are checked only once. */
  const queried = new Set<string>();
  const isNew = (object: KubeObject) => {
    const text = JSON.stringify(object);
    const isKnown = queried.has(text);
    queried.add(text);
    return !isKnown;
  };

  it.each([1, 2, 3, 5])(
    'accepts every field of all platform, tenant and service objects for %i nodes',
    async (nodes) => {
      const rack = { ...rackWith(everything, nodes), nodeAgent: 'registry.lab/node-agent:1' };
      const layers = platformLayers(rack);
      const kustomizations = layers.map((layer) =>
        layerKustomization(layer, `./platform/${layer.id}`, 'GitRepository'),
      );
      const objects = [
        ...layers.flatMap((layer) => layer.objects),
        ...kustomizations,
        ...allServiceObjects(rack),
        ...(await renderAllServices(rack)),
        ...csiNodeObjects,
      ];
      // A dry run does not create the namespaces that other objects need.
      for (const one of objects.filter(({ kind }) => kind === 'Namespace')) await client.apply(one);
      for (const name of new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))) {
        await client.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
      }
      // Sent in sequence: in parallel, the last requests time out on a busy machine.
      const refused: (string | undefined)[] = [];
      for (const one of objects.filter(isNew)) refused.push(await refusalOf(one));
      expect(refused.filter((one) => one !== undefined)).toEqual([]);
      expect(objects.length).toBeGreaterThan(100);
    },
  );

  it('rejects an unknown field', async () => {
    const metadata = { name: 'a', namespace: 'default' };
    const odd = { apiVersion: 'metallb.io/v1beta1', kind: 'IPAddressPool', metadata, spec: { addreses: [] } };
    expect(await refusalOf(odd)).toMatch(/addreses/);
  });
});
