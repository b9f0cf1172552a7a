import { caOf, type HostAccess, loginOf } from '../../core/rack-spec/keys/host-access.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import { fluxNamespace } from './flux-objects.ts';

interface SecretNames {
  readonly secret?: string | undefined;
  readonly caSecret?: string | undefined;
}

const [ofSource, ofCharts] = ['rackwright-source', 'rackwright-charts'];

const hostOf = (url: string): string => url.replace(/^oci:\/\/|\/.*$/g, '');

const accessTo = (spec: RackSpec, url: string): HostAccess | undefined => spec.registries?.hosts?.[hostOf(url)];

/** Points the OCI sources at the Secrets of `registrySecrets`, unless the rack file names its own. */
export function withRegistrySecrets(spec: RackSpec): RackSpec {
  if (spec.registries?.hosts === undefined) return spec;
  const named = <Source extends SecretNames>(source: Source, url: string, name: string): Source => ({
    ...source,
    ...(source.secret === undefined && loginOf(accessTo(spec, url)) && { secret: name }),
    ...(source.caSecret === undefined && caOf(accessTo(spec, url)) && { caSecret: `${name}-ca` }),
  });
  const { flux, platform } = spec;
  return {
    ...spec,
    ...(flux?.source?.kind === 'OCIRepository' && {
      flux: { ...flux, source: named(flux.source, flux.source.url, ofSource) },
    }),
    ...(platform?.source && {
      platform: { ...platform, source: named(platform.source, platform.source.charts, ofCharts) },
    }),
  };
}

/** The Secrets that give Flux the login and CA that `registries.hosts` has for its source and for the chart mirror. */
export function registrySecrets(spec: RackSpec): KubeObject[] {
  const [source, mirror] = [spec.flux?.source, spec.platform?.source];
  return [
    ...(source?.kind === 'OCIRepository' ? secretsFor(spec, source, source.url, ofSource) : []),
    ...(mirror === undefined ? [] : secretsFor(spec, mirror, mirror.charts, ofCharts)),
  ];
}

function secretsFor(spec: RackSpec, { secret, caSecret }: SecretNames, url: string, name: string): KubeObject[] {
  const [login, ca] = [loginOf(accessTo(spec, url)), caOf(accessTo(spec, url))];
  const secrets: KubeObject[] = [];
  if (login !== undefined && secret === name) {
    const values = {
      '.dockerconfigjson': JSON.stringify({ auths: { [hostOf(url)]: login } }),
      // The Cluster API operator reads these two.
      OCI_USERNAME: login.username,
      OCI_PASSWORD: login.password,
    };
    secrets.push({ ...fluxSecret(name, values), type: 'kubernetes.io/dockerconfigjson' });
  }
  if (ca !== undefined && caSecret === `${name}-ca`) secrets.push(fluxSecret(caSecret, { 'ca.crt': ca }));
  return secrets;
}

export const fluxSecret = (name: string, values: Readonly<Record<string, string>>): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name, namespace: fluxNamespace },
  data: Object.fromEntries(Object.entries(values).map(([key, value]) => [key, Buffer.from(value).toString('base64')])),
});
