import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { platformSettings } from '../../core/rack-spec/keys/platform.ts';
import { profiles } from './profiles.ts';
import { needsOf, selectComponents } from './select-components.ts';

const select = (platform: object, cni: 'none' | 'flannel' = 'none') =>
  selectComponents(platformSettings.parse({ profile: 'minimal', ...platform }), cni);
const idsOf = (platform: object) => select(platform).components.map(({ id }) => id);

describe('selectComponents', () => {
  it('selects a CNI, certificates, storage and a load balancer for the minimal profile', () => {
    const expected = ['cilium', 'network', 'cert-manager', 'snapshot-controller', 'linstor', 'storage', 'metallb'];
    expect(idsOf({}).toSorted()).toEqual(expected.toSorted());
  });

  it.each(Object.keys(profiles))('selects all dependencies of profile %s in dependency order', (profile) => {
    const { components, problems } = select({ profile });
    expect(problems).toEqual([]);
    components.forEach((one, at) => {
      const before = components.slice(0, at).map(({ id }) => id);
      expect(before).toEqual(expect.arrayContaining([...needsOf(one, components)]));
    });
  });

  it('adds a requested component with its dependencies', () => {
    expect(idsOf({ profile: 'none', with: ['snapshot-controller'] })).toEqual([
      'network',
      'cert-manager',
      'snapshot-controller',
    ]);
  });

  it('selects no CNI when Talos provides one', () => {
    const { components, problems } = select({ without: ['cilium'] }, 'flannel');
    expect(problems).toEqual([]);
    expect(components[0]?.id).toBe('network');
  });
});

const ourNames: Readonly<Record<string, string>> = {
  kubeovn: 'kube-ovn',
  'gateway-api-crds': 'gateway-api',
  'grafana-operator': 'grafana',
  'capi-providers-cpprovider': 'cluster-api',
};

/** The dependencies of each release in Cozystack 1.6.2, as `release: dependencies`. */
const cozystack = new Map(
  readFileSync(new URL('../../test/catalog/cozystack-order.txt', import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => {
      const [release = '', needs = ''] = line.replace(/[\w-]+/g, (name) => ourNames[name] ?? name).split(':');
      return [release, needs.trim().split(' ')] as const;
    }),
);

describe('the dependency order', () => {
  it('matches Cozystack for the components that both have', () => {
    const { components } = select({ profile: 'full' });
    const ids = components.map(({ id }) => id);
    const pairs = ids.flatMap((id) => (cozystack.get(id) ?? []).map((need) => [need, id] as const));
    const both = pairs.filter(([need]) => ids.includes(need));
    expect(both.length).toBeGreaterThan(40);
    const waitedFor = (id: string): readonly string[] =>
      needsOf(components[ids.indexOf(id)]!, components).flatMap((need) => [need, ...waitedFor(need)]);
    expect(both.filter(([need, id]) => !waitedFor(id).includes(need)).map(([need, id]) => `${id}: ${need}`)).toEqual(
      [],
    );
  });
});
