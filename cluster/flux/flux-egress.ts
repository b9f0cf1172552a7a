import { caOf } from '../../core/rack-spec/keys/host-access.ts';
import { proxyVariables } from '../../core/rack-spec/proxy-variables.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import { type FluxContainer, parseFluxDeployment } from './flux-deployment.ts';
import { fluxNamespace } from './flux-objects.ts';
import { fluxSecret } from './registry-secrets.ts';

const name = 'rackwright-egress';
const caDirectory = `/etc/${name}`;

/**
 * Gives Flux's controllers the proxy and CAs of `egress`, through one Secret: the proxy URL may hold a login. Pods do
 * not inherit either from Talos.
 */
export function withEgress(manifest: readonly KubeObject[], spec: RackSpec): readonly KubeObject[] {
  const isController = ({ kind, metadata }: KubeObject) =>
    kind === 'Deployment' && metadata.namespace === fluxNamespace;
  if (spec.egress === undefined || !manifest.some(isController)) return manifest;
  const ca = caOf(spec.egress);
  const proxy = Object.entries(proxyVariables(spec) ?? {}).map(([key, value]) => [key.toUpperCase(), value] as const);
  const env = [
    ...proxy.map(([key]) => ({ name: key, valueFrom: { secretKeyRef: { name, key } } })),
    // Go reads every file in these directories.
    ...(ca === undefined ? [] : [{ name: 'SSL_CERT_DIR', value: `/etc/ssl/certs:${caDirectory}` }]),
  ];
  const mount = { name, mountPath: caDirectory, readOnly: true };
  const volume = { name, secret: { secretName: name, items: [{ key: 'ca.crt', path: 'ca.crt' }] } };
  const adaptContainer = (container: FluxContainer) => ({
    ...container,
    env: [...(container.env ?? []).filter((own) => env.every((one) => one.name !== own.name)), ...env],
    ...(ca && { volumeMounts: [...(container.volumeMounts ?? []), mount] }),
  });
  const adapt = (object: KubeObject): KubeObject => {
    const { spec: deployment } = parseFluxDeployment(object);
    const { template } = deployment;
    const pod = {
      ...template.spec,
      containers: template.spec.containers.map(adaptContainer),
      ...(ca && { volumes: [...(template.spec.volumes ?? []), volume] }),
    };
    return { ...object, spec: { ...deployment, template: { ...template, spec: pod } } };
  };
  return [
    fluxSecret(name, { ...Object.fromEntries(proxy), ...(ca && { 'ca.crt': ca }) }),
    ...manifest.map((object) => (isController(object) ? adapt(object) : object)),
  ];
}
