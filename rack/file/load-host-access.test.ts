import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { rootCertificates } from 'node:tls';
import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { adaptFluxManifest, dig, digList, parseManifests, registrySecrets, withEgress } from '../../cluster/index.ts';
import { placeholderRequest } from '../../talos/config/placeholder-request.ts';
import { renderMachineConfig } from '../../talos/index.ts';
import { settingsOf } from '../memory/check-settings.ts';
import { loadFromMemory, refusalOf, smallRack } from './memory-rack.fixture.ts';
import { renderConfigs } from './render-configs.ts';

const ca = new X509Certificate(rootCertificates[0]!).toString();
const files = { 'ca.pem': `subject=site\n${ca}-----BEGIN PRIVATE KEY-----\nCANARY\n-----END PRIVATE KEY-----\n` };
const env = { PROXY: 'CANARY p@$&/', MIRROR: 'CANARY-mirror' };
const rack = `${smallRack}egress:
  proxy: http://proxy.lab:3128
  username: rack
  password: \${PROXY}
  noProxy: [.lab]
  caFile: ca.pem
registries:
  hosts:
    registry.lab: { username: robot, password: '\${MIRROR}', caFile: ca.pem }
`;
const proxy = 'http://rack:CANARY%20p%40%24%26%2F@proxy.lab:3128';
const direct = 'localhost,127.0.0.0/8,.svc,.cluster.local,.cluster.local.,10.0.0.0/24,10.244.0.0/16,10.96.0.0/16,.lab';
const variables = { http_proxy: proxy, https_proxy: proxy, no_proxy: direct };
const login = { username: 'robot', password: env.MIRROR };

const load = async (text = rack) => (await loadFromMemory(text, files, { env })).spec;
const decode = (value: unknown) => Buffer.from(String(value), 'base64').toString();

async function documentsFor(version: string): Promise<unknown[]> {
  const spec = await load(rack.replace('v1.13.9', version));
  return parseAllDocuments(renderMachineConfig(placeholderRequest(spec, spec.machines[0]!))).map(
    (one) => one.toJS() as unknown,
  );
}
const document = (kind: string, fields: object) => ({ apiVersion: 'v1alpha1', kind, ...fields });

describe('egress and registries.hosts', () => {
  it('configures Talos 1.11 in its main document', async () => {
    const [main, ...others] = await documentsFor('v1.11.5');
    const config = { 'registry.lab': { auth: login, tls: { ca: Buffer.from(ca).toString('base64') } } };
    expect(main).toMatchObject({ machine: { env: variables, registries: { config } } });
    expect(others).toContainEqual(document('TrustedRootsConfig', { name: 'egress', certificates: ca }));
  });

  it.each(['v1.12.4', 'v1.13.9', 'v1.14.0'])('configures Talos %s', async (version) => {
    const [main, ...others] = await documentsFor(version);
    const environment = others.find((one) => dig(one, 'kind') === 'EnvironmentConfig');
    expect(version === 'v1.14.0' ? dig(environment, 'variables') : dig(main, 'machine', 'env')).toEqual(variables);
    expect(others).toContainEqual(document('TrustedRootsConfig', { name: 'egress', certificates: ca }));
    expect(others).toContainEqual(document('RegistryAuthConfig', { name: 'registry.lab', ...login }));
    expect(others).toContainEqual(document('RegistryTLSConfig', { name: 'registry.lab', ca }));
  });

  it.each(['none', 'flannel'] as const)('configures every container of Flux with cni: %s', async (cni) => {
    const spec = await load();
    const release = parseManifests(readFileSync('simulator/flux-install.yaml', 'utf8'), 'install.yaml');
    const [secret, ...objects] = withEgress(adaptFluxManifest(release, { ...spec.cluster, cni }), spec);
    const pods = objects.filter(({ kind }) => kind === 'Deployment').map((one) => dig(one, 'spec', 'template', 'spec'));
    const containers = pods.flatMap((pod) => digList(pod, 'containers'));
    const name = secret?.metadata.name;

    expect(decode(dig(secret, 'data', 'HTTPS_PROXY'))).toBe(proxy);
    expect(decode(dig(secret, 'data', 'ca.crt'))).toBe(ca);
    expect(containers.length).toBeGreaterThan(3);
    for (const container of containers) {
      for (const key of ['HTTP_PROXY', 'HTTPS_PROXY', 'NO_PROXY'])
        expect(dig(container, 'env')).toContainEqual({ name: key, valueFrom: { secretKeyRef: { name, key } } });
      const mount = digList(container, 'volumeMounts').find((one) => dig(one, 'name') === name);
      const value = `/etc/ssl/certs:${String(dig(mount, 'mountPath'))}`;
      expect(dig(container, 'env')).toContainEqual({ name: 'SSL_CERT_DIR', value });
    }
    for (const pod of pods)
      expect(digList(pod, 'volumes').at(-1)).toMatchObject({ name, secret: { secretName: name } });
    expect(JSON.stringify(objects)).not.toContain('CANARY');
  });

  it("gives Flux's source the login and CA of its host", async () => {
    const spec = await load();
    const [secret, caSecret] = registrySecrets(spec);
    expect(spec.flux?.source).toMatchObject({ secret: secret?.metadata.name, caSecret: caSecret?.metadata.name });
    expect(JSON.parse(decode(dig(secret, 'data', '.dockerconfigjson')))).toEqual({ auths: { 'registry.lab': login } });
    expect(decode(dig(caSecret, 'data', 'ca.crt'))).toBe(ca);
  });

  it('keeps a Secret that the rack file names, and gives a source on another host nothing', async () => {
    const own = await load(rack.replace('tag: latest', 'tag: latest, secret: own, caSecret: own-ca'));
    expect(own.flux?.source).toMatchObject({ secret: 'own', caSecret: 'own-ca' });
    expect(registrySecrets(own)).toEqual([]);
    expect(registrySecrets(await load(rack.replace('oci://registry.lab', 'oci://registry.lab.example')))).toEqual([]);
  });

  it.each(['v1.11.5', 'v1.14.0'])(
    'keeps the passwords out of the journal and a %s config for review',
    async (talos) => {
      const spec = await load(rack.replace('v1.13.9', talos));
      expect(JSON.stringify([spec, settingsOf(spec), renderConfigs(spec, undefined)])).not.toContain('CANARY');
      expect(settingsOf(spec)).toHaveProperty('egress');
    },
  );

  it.each([
    ['egress.password', rack.replace('${PROXY}', 'CANARY'), files],
    ['egress.password', rack.replace('${PROXY}', '${UNSET}'), files],
    ['egress.proxy', rack.replace('//proxy', '//rack:CANARY@proxy'), files],
    ['egress', rack.replace('  username: rack\n', ''), files],
    ['egress.caFile', rack, {}],
    ['egress.caFile', rack, { 'ca.pem': ca + ca.slice(0, 200) }],
  ])('refuses a bad %s with its place', async (path, text, beside) => {
    const fault = await refusalOf(text, beside, { env });
    expect(fault.places[0]).toMatchObject({ path });
    expect(fault.message).not.toContain('CANARY');
  });
});
