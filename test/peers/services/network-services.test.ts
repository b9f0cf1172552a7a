import { beforeAll, describe, expect, it } from 'vitest';
import { dig, digList, digText } from '../../../cluster/index.ts';
import { buildHelm } from './build-helm.ts';
import { fullRack, renderReleases, serviceInstance } from './render-releases.ts';

beforeAll(async () => {
  await buildHelm();
});

async function rendered(kind: string, values: Readonly<Record<string, string>>) {
  const objects = await renderReleases(serviceInstance(kind, values), fullRack);
  const find = (wanted: string) => objects.find((one) => one.kind === wanted);
  const workload = find('Deployment') ?? find('StatefulSet');
  const settings = digText(workload, 'spec', 'template', 'metadata', 'annotations', 'rackwright.dev/settings') ?? '';
  return { find, workload, settings };
}

describe('externally reachable services', () => {
  it.each([
    ['balancer', { targets: '203.0.113.7:443' }, '443', ['TCP']],
    ['http-cache', { origin: 'https://www.example.org' }, '80', ['TCP']],
    ['vpn', { host: 'vpn.example.org' }, '443', ['TCP', 'UDP']],
  ])('%s allows ingress only on the ports of its pods', async (kind, values, port, protocols) => {
    const { find, workload } = await rendered(kind, values);
    const ports = digList(find('Service'), 'spec', 'ports');
    expect(ports.map((one) => [String(dig(one, 'port')), dig(one, 'protocol')])).toEqual(
      protocols.map((protocol) => [port, protocol]),
    );
    const [rule] = digList(find('CiliumNetworkPolicy'), 'spec', 'ingress');
    expect(digList(digList(rule, 'toPorts')[0], 'ports')).toEqual(
      ports.map((one) => ({ port: String(dig(one, 'targetPort')), protocol: dig(one, 'protocol') })),
    );
    const labels = dig(workload, 'spec', 'template', 'metadata', 'labels');
    const selector = dig(find('Service'), 'spec', 'selector') as object;
    expect(Object.keys(selector)).toContain('app.kubernetes.io/name');
    expect(labels).toMatchObject(selector);
    expect(dig(find('CiliumNetworkPolicy'), 'spec', 'endpointSelector', 'matchLabels')).toEqual(selector);
  });
});

describe('a load balancer', () => {
  it('resolves a name without a dot to a Service of its tenant', async () => {
    const { settings } = await rendered('balancer', { targets: 'web:8443,www.example.org:443' });
    expect(settings).toContain('server target-1 web.tenant-shop.svc.cluster.local:8443\n');
    expect(settings).toContain('server target-2 www.example.org:443\n');
  });

  it.each(['web', 'web:0', 'web:65536', 'web:443,', 'http://web:80', 'Web:443', 'web:443 check'])(
    'rejects the target %s',
    (targets) => expect(() => serviceInstance('balancer', { targets })).toThrow(/--set targets:/),
  );
});

it('a new VPN cannot take a port that its pod uses, but an existing one keeps it', async () => {
  expect(() => serviceInstance('vpn', { port: '8081' })).toThrow(/--set port:/);
  expect(await renderReleases(serviceInstance('vpn'), fullRack, { port: 9090 })).not.toEqual([]);
});

describe('an HTTP cache', () => {
  it('limits the cache to less than the size of its volume', async () => {
    const { settings } = await rendered('http-cache', { origin: 'http://web:8080', size: '10Gi' });
    expect(settings).toContain('max_size=8192m');
    expect(settings).toContain('set $origin http://web.tenant-shop.svc.cluster.local:8080;');
  });

  it('verifies its origin, unless the instance predates `originTls`', async () => {
    expect((await rendered('http-cache', {})).settings).toContain('proxy_ssl_verify on;');
    const older = await renderReleases(serviceInstance('http-cache'), fullRack, { originTls: undefined });
    expect(JSON.stringify(older)).toContain('proxy_ssl_verify off;');
  });

  it.each(['www.example.org', 'https://www.example.org/', 'https://a;b', 'ftp://a'])(
    'rejects the origin %s',
    (origin) => expect(() => serviceInstance('http-cache', { origin })).toThrow(/--set origin:/),
  );
});
