import { readFile } from 'node:fs/promises';
import { afterEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type LoneNode, startLoneNode } from '../lone-node.fixture.ts';
import { formDifferences } from './form-differences.ts';

interface Recording {
  /** Types of which there was nothing. */
  readonly empty: readonly string[];
  readonly resources: readonly { readonly namespace: string; readonly type: string; readonly spec: unknown }[];
}

/** Types of which the simulated node has none: nothing in this project asks for them. */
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

/** What a server has, and the recorded virtual machine has not. */
const accepted: Readonly<Record<string, readonly string[]>> = {
  // Two of its four slots are empty, and the others know more of what is in them.
  'MemoryModules.hardware.talos.dev': ['manufacturer is missing', 'productName is made up', 'speed is made up'],
  // Left out where it is false; the virtual machine was not started from a UKI.
  'SecurityStates.talos.dev': ['bootedWithUKI is made up'],
};

const recorded = async (name: string) => {
  const text = await readFile(new URL(`../../test/recorded/talos/resources/${name}.yaml`, import.meta.url), 'utf8');
  return parse(text) as Recording;
};

describe('resources of the simulated node, beside those of a real one', () => {
  let lone: LoneNode | undefined;
  afterEach(() => lone?.close());

  it.each([
    { name: 'maintenance', isInstalled: false },
    { name: 'control-plane', isInstalled: true },
  ])('have the form of those in $name', async ({ name, isInstalled }) => {
    lone = await startLoneNode({ net: 107, talosVersion: 'v1.13.9', isInstalled });
    const { resources } = lone.node;
    const { empty, resources: real } = await recorded(name);
    const found = Map.groupBy(real, ({ namespace, type }) => `${namespace} ${type}`);
    const differences = [...found].flatMap(([key, of]) => {
      const [namespace = '', type = ''] = key.split(' ');
      const simulated = resources.list(namespace, type).map(({ spec }) => parse(spec?.yamlSpec ?? '') as unknown);
      if (simulated.length === 0) return notSimulated.has(type) ? [] : [`${type}: there is none`];
      const forms = formDifferences(
        of.map(({ spec }) => spec),
        simulated,
      );
      return forms.filter((one) => accepted[type]?.includes(one) !== true).map((one) => `${type}: ${one}`);
    });
    const tooMuch = empty.filter((type) =>
      ['runtime', 'network', 'hardware'].some((namespace) => resources.list(namespace, type).length > 0),
    );
    expect([...differences, ...tooMuch.map((type) => `${type}: a real one has none`)]).toEqual([]);
  });
});
