import { nodeNetwork } from '../../../bin/adapters/host/node-network.ts';
import { catalog } from '../../../cluster/catalog/catalog.ts';
import { manifestName } from '../../../cluster/delivery/platform-artifacts.ts';
import { encodeArtifact } from '../../../installer/artifact/encode-artifact.ts';
import { startFluxSource } from '../flux-controllers/start-flux-source.ts';
import { stubChart, stubManifest } from './stub-charts.ts';

/** Serves a stub for every chart and manifest of the catalog: from a registry, as files, and from a Helm repository. */
export async function startMirror(program: string, opened: AsyncDisposableStack) {
  const server = await startFluxSource(program);
  opened.defer(() => server.stop());
  const files = new Map<string, Uint8Array>();
  const entries: Record<string, object[]> = {};
  for (const component of catalog) {
    if (component.manifest !== undefined) files.set(manifestName(component), Buffer.from(stubManifest(component)));
    if (component.chart === undefined) continue;
    const { name, version } = component.chart;
    const chart = stubChart(component.id, component.chart);
    await server.pushChart(`charts/${name}`, version, chart);
    const { layer } = await encodeArtifact(
      new Map(Object.entries(chart).map(([path, text]) => [path, Buffer.from(text)])),
    );
    files.set(`${name}.tgz`, layer.bytes);
    entries[name] = [{ apiVersion: 'v2', name, version, urls: [`${name}.tgz`] }];
  }
  files.set('index.yaml', Buffer.from(JSON.stringify({ apiVersion: 'v1', entries })));
  const web = await nodeNetwork.serveHttp({ address: '127.0.0.1', port: 0 }, async ({ path }) => {
    const body = files.get(path.slice(1));
    return body === undefined ? { status: 404, headers: {} } : { status: 200, headers: {}, body };
  });
  opened.defer(() => web.close());
  const source = {
    charts: `oci://127.0.0.1:${server.port}/charts`,
    manifests: `http://127.0.0.1:${web.local.port}`,
    insecure: true,
  };
  return { server, source };
}
