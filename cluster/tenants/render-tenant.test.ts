import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { allTemplateObjects } from '../../test/catalog/all-services.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { catalog } from '../catalog/catalog.ts';
import { dig, digList, type KubeObject } from '../kube/kube-object.ts';
import { renderTenant } from './render-tenant.ts';
import { tenantPolicy } from './tenant-policy.ts';

interface Selector {
  readonly matchLabels?: Readonly<Record<string, string>>;
  readonly matchExpressions?: readonly { readonly key: string; readonly operator: string }[];
}
type Labels = Readonly<Record<string, string>>;

const rack = rackWith({});

function tenant(path: string) {
  const [name = '', ...around] = path.split('-').toReversed();
  const parent = around.toReversed().join('-');
  const { files } = renderTenant({ name, cpu: '8', memory: '32Gi', ...(parent === '' ? {} : { parent }) }, rack);
  const text = files.find((file) => file.path.endsWith('/objects.yaml'))?.text ?? '';
  const objects = parseAllDocuments(text).map((one) => one.toJS() as KubeObject);
  const find = (kind: string) => objects.find((one) => one.kind === kind);
  return { objects, policy: find('CiliumNetworkPolicy'), labels: labelsOf(find('Namespace')) };
}

/** The Cilium labels that a pod gets from its namespace. */
function labelsOf(namespace: KubeObject | undefined): Labels {
  const { name = '', labels = {} } = namespace?.metadata ?? {};
  const prefixed = Object.entries(labels).map(([key, value]) => [`k8s:io.cilium.k8s.namespace.labels.${key}`, value]);
  return { 'k8s:io.kubernetes.pod.namespace': name, ...(Object.fromEntries(prefixed) as Labels) };
}

const selects = ({ matchLabels = {}, matchExpressions = [] }: Selector, labels: Labels) =>
  Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
  matchExpressions.every(({ key, operator }) => Object.hasOwn(labels, key) === (operator === 'Exists'));

/** Whether a tenant's policy allows traffic in one direction on all ports. */
const lets = (policy: KubeObject | undefined, direction: 'ingress' | 'egress', labels: Labels) =>
  digList(policy, 'spec', direction)
    .filter((rule) => dig(rule, 'toPorts') === undefined)
    .flatMap((rule) => digList(rule, direction === 'ingress' ? 'fromEndpoints' : 'toEndpoints') as readonly Selector[])
    .some((selector) => selects(selector, labels));

const platform = { 'k8s:io.kubernetes.pod.namespace': 'cnpg-system' };

describe('a tenant', () => {
  it.each([
    ['shop', 'shop', true],
    ['shop', 'shop-web', true],
    ['shop', 'shop-web-blue', true],
    ['shop-web', 'shop', false],
    ['shop-web', 'shop-app', false],
    ['shop', 'bank', false],
    ['web', 'shop-web', false],
  ])('%s reaches %s: %s', (from, to, expected) => {
    const [a, b] = [tenant(from), tenant(to)];
    expect([lets(a.policy, 'egress', b.labels), lets(b.policy, 'ingress', a.labels)]).toEqual([expected, expected]);
  });

  it('is reachable by database operators but not from outside', () => {
    const { policy } = tenant('shop-web');
    expect(lets(policy, 'ingress', platform)).toBe(true);
    expect(lets(policy, 'ingress', {})).toBe(false);
    expect(lets(policy, 'egress', platform)).toBe(false);
  });

  it('cannot reach Talos, etcd or the BMCs of the machines', () => {
    const [first, ...others] = rack.machines;
    const bmc = { address: '10.9.0.1', through: 'redfish' as const };
    const machines = first === undefined ? [] : [{ ...first, bmc }, ...others];
    const { files } = renderTenant({ name: 'shop', cpu: '1', memory: '1Gi' }, { ...rack, machines });
    const text = files.map((file) => file.text).join('');
    expect(text).toMatch(/except:\n +- 10\.0\.0\.0\/24\n +- 10\.9\.0\.1\/32\n/);
    const toMachines = digList(tenant('shop').policy, 'spec', 'egress').find((rule) => dig(rule, 'toEntities'));
    expect(toMachines).toEqual({
      toEntities: ['kube-apiserver'],
      toPorts: [{ ports: [{ port: '6443', protocol: 'TCP' }] }],
    });
  });

  it('cannot reach the machines on their storage, VLAN or Kube-OVN addresses', () => {
    const full = rackWith({ profile: 'full' });
    const network = { vlans: [{ id: 30, address: '10.30.1.11/23' }] };
    const machines = full.machines.map((one) => ({ ...one, network }));
    const spec = { ...full, machines, storage: { ...full.storage, network: '10.40.0.0/24' } } as RackSpec;
    expect(tenantPolicy('shop', spec)).toHaveProperty('spec.egress.4.toCIDRSet.0.except', [
      '10.0.0.0/24',
      '10.40.0.0/24',
      '10.30.0.0/23',
      '100.64.0.0/16',
      '100.65.0.0/16',
      '169.254.0.0/16',
    ]);
  });

  it('is reachable through a Gateway', () => {
    expect(digList(tenant('shop').policy, 'spec', 'ingress')).toContainEqual({ fromEntities: ['ingress'] });
  });

  it('lets its users view all objects of its services', () => {
    const ordered = allTemplateObjects(rackWith({ with: catalog.map(({ id }) => id) }));
    const groups = ordered
      .filter(({ metadata }) => metadata.namespace?.startsWith('tenant-'))
      .map(({ apiVersion }) => apiVersion.split('/')[0] ?? '')
      .filter((group) => !/^(v1|apps|batch|policy|rbac\.authorization\.k8s\.io|cilium\.io)$/.test(group));
    const role = tenant('shop').objects.find(({ metadata }) => metadata.name === 'tenant-view');
    const rules = digList(role, 'rules');
    expect(dig(rules[0], 'apiGroups')).toEqual(expect.arrayContaining([...new Set(groups)]));
    expect(dig(rules[0], 'verbs')).toEqual(['get', 'list', 'watch']);
  });

  it('is refused without a CNI that enforces isolation', () => {
    const flannel = { ...rack, cluster: { ...rack.cluster, cni: 'flannel' as const } };
    const spec = { ...flannel, platform: rackWith({ profile: 'none' }).platform };
    expect(() => renderTenant({ name: 'shop', cpu: '8', memory: '32Gi' }, spec)).toThrow(
      mentions('platform', 'cilium', 'platform.with'),
    );
  });
});
