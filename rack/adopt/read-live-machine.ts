import type { z } from 'zod';
import { parseIpv4 } from '../../core/values/ipv4.ts';
import { nodeNameOf, readConfigFacts } from '../../talos/adopt/index.ts';
import type { TypedKind } from '../../talos/client/resources/resource-kinds.ts';
import { resourceKinds as kinds, listPresent, type TalosClient } from '../../talos/index.ts';
import { readMachine } from '../../talos/reading/read-machine.ts';
import { noConfig } from './adopt-faults.ts';
import type { LiveMachine } from './survey.ts';

/** Reads what adoption needs from one machine. It needs the role `os:admin`. Faults: those of the Talos client. */
export async function readLiveMachine(client: TalosClient, address: string): Promise<LiveMachine> {
  const list = async <Spec extends z.ZodType>(kind: TypedKind<Spec>) => (await listPresent(client, kind)) ?? [];
  const configs = await list(kinds.machineConfigs);
  const [config, stored] = ['v1alpha1', 'persistent'].map((id) => configs.find((one) => one.id === id)?.spec);
  if (config === undefined) throw noConfig({ at: address });
  const [observed, [nodename], [hostname], routes, [platform], extensions] = await Promise.all([
    readMachine(client, undefined, {}),
    list(kinds.nodenames),
    list(kinds.hostnameStatuses),
    list(kinds.routeStatuses),
    list(kinds.platformMetadatas),
    list(kinds.extensionStatuses),
  ]);
  const facts = readConfigFacts(config);
  const nodeName = nodename?.spec.nodename ?? nodeNameOf(hostname?.spec.hostname ?? facts.hostname ?? '');
  const defaultRoutes = routes
    .map(({ spec }) => spec)
    .filter(({ dst = '', gateway = '' }) => ['', '0.0.0.0/0'].includes(dst) && parseIpv4(gateway) !== undefined)
    .toSorted((one, other) => one.priority - other.priority);
  return {
    name: nodeNameOf(facts.hostname ?? nodeName),
    nodeName,
    address,
    observation: { ...observed, address, mode: 'configured' },
    config,
    facts,
    hasPendingConfig: stored !== undefined && stored !== config,
    gateway: defaultRoutes[0]?.gateway,
    platform: platform?.spec.platform,
    schematicText: extensions.find(({ spec }) => spec.metadata.name === 'schematic')?.spec.metadata.extraInfo,
  };
}
