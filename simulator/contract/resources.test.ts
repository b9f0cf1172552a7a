import { readFile } from 'node:fs/promises';
import { afterEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type LoneNode, startLoneNode } from '../lone-node.fixture.ts';
import { shapeDifferences } from './shape-differences.ts';

interface Recording {
  /** Types for which the recorded node had no resources. */
  readonly empty: readonly string[];
  readonly resources: readonly { readonly namespace: string; readonly type: string; readonly spec: unknown }[];
}

/** Types that are not simulated because Rackwright never reads them. */
const notSimulated: ReadonlySet<string> = new Set([
  'KernelParamStatuses.runtime.talos.dev',
  'MaintenanceServiceConfigs.runtime.talos.dev',
  'PCIDevices.hardware.talos.dev',
  'PlatformMetadatas.talos.dev',
  'ResolverStatuses.net.talos.dev',
  'RouteStatuses.net.talos.dev',
  'StaticPods.kubernetes.talos.dev',
  'TimeServerStatuses.net.talos.dev',
  'UniqueMachineTokens.runtime.talos.dev',
]);

/** Accepted differences between a simulated server and the recorded virtual machine. */
const accepted: Readonly<Record<string, readonly string[]>> = {
  // Two of the four slots are empty, and the populated ones report more fields.
  'MemoryModules.hardware.talos.dev': ['manufacturer is missing', 'productName is made up', 'speed is made up'],
  // Omitted when false; the virtual machine did not boot from a UKI.
  'SecurityStates.talos.dev': ['bootedWithUKI is made up'],
};

const recorded = async (name: string) => {
  const text = await readFile(new URL(`../../test/recorded/talos/resources/${name}.yaml`, import.meta.url), 'utf8');
  return parse(text) as Recording;
};

describe('simulated resources compared with recordings of a real node', () => {
  let lone: LoneNode | undefined;
  afterEach(() => lone?.close());

  it.each([
    { name: 'maintenance', isInstalled: false },
    { name: 'control-plane', isInstalled: true },
  ])('have the shape of those in $name', async ({ name, isInstalled }) => {
    lone = await startLoneNode({ net: 107, talosVersion: 'v1.13.9', isInstalled });
    const { resources } = lone.node;
    const { empty, resources: real } = await recorded(name);
    const found = Map.groupBy(real, ({ namespace, type }) => `${namespace} ${type}`);
    const differences = [...found].flatMap(([key, of]) => {
      const [namespace = '', type = ''] = key.split(' ');
      const simulated = resources.list(namespace, type).map(({ spec }) => parse(spec?.yamlSpec ?? '') as unknown);
      if (simulated.length === 0) return notSimulated.has(type) ? [] : [`${type}: not served by the simulator`];
      const forms = shapeDifferences(
        of.map(({ spec }) => spec),
        simulated,
      );
      return forms.filter((one) => accepted[type]?.includes(one) !== true).map((one) => `${type}: ${one}`);
    });
    const tooMuch = empty.filter((type) =>
      ['runtime', 'network', 'hardware'].some((namespace) => resources.list(namespace, type).length > 0),
    );
    expect([...differences, ...tooMuch.map((type) => `${type}: absent on the real node`)]).toEqual([]);
  });
});
