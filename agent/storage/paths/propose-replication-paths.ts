import {
  type KubeClient,
  type LinstorRequest,
  linstorRequests,
  readPaths,
  readStorage,
  sendToLinstor,
} from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { defineStep, done, type Plan, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isInSubnet } from '../../../core/values/ipv4.ts';
import { minutes } from '../../../core/values/millis.ts';
import { plural } from '../../../core/values/plural.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { resourcesOn } from '../../disruption/volumes/evaluate-node-downtime.ts';

const noAddress = defineFault<{ name: string; why: string }>('agent/no-replication-address', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `${name} cannot replicate over storage.network: ${why}`,
  state: () => 'No pool was created, and no replication path was changed.',
  remedy: () =>
    'Give it exactly one static address in that subnet, under network.vlans or network.links, and run the same command again.',
});

/**
 * Plans the LINSTOR paths that make these machines replicate over `storage.network`. Pairs that already share a volume
 * keep their path, with a warning: switching to an untested network could disconnect all replicas at once. Fault
 * `agent/no-replication-address`.
 */
export async function proposeReplicationPaths(
  { cluster: { kube }, options, watch }: OpenRack,
  machines: readonly MachineSpec[],
): Promise<Plan> {
  const { spec } = options.rackFile;
  const subnet = spec.storage?.network;
  if (subnet === undefined) return [];
  const find = machineFinder({ spec, ...watch });
  const addressOf = async (entry: MachineSpec) => {
    const all = (await find(entry, options.stop)).addresses.map(({ cidr }) => cidr.split('/')[0] ?? '');
    const [address, other] = all.filter((one) => isInSubnet(one, subnet));
    if (address !== undefined && other === undefined) return [entry.name, address] as const;
    throw noAddress({
      name: entry.name,
      why: `it has ${address === undefined ? 'no address' : 'several addresses'} in ${subnet}`,
    });
  };
  const addresses = new Map(await Promise.all(machines.map(addressOf)));
  const { orders: requests, kept: retained } = await kube((client) =>
    readMissingPaths(client, addresses, options.stop),
  );
  if (retained.length > 0)
    options.emit({
      type: 'plan.doubted',
      reason: `These nodes already share volumes and are not moved to ${subnet}: ${retained.join('; ')}.`,
    });
  if (requests.length === 0) return [];
  return [
    defineStep<readonly LinstorRequest[]>({
      id: 'replication-paths',
      title: `Configure DRBD replication over ${subnet}`,
      after: [],
      timeout: minutes(60),
      async check(_past, signal) {
        const { orders: found } = await kube((client) => readMissingPaths(client, addresses, signal));
        return found.length === 0
          ? done
          : todo(`${plural(found.length, 'interface or path', 'interfaces or paths')} missing in LINSTOR`, { found });
      },
      apply: (found, signal) =>
        kube(async (client) => {
          for (const order of found) await sendToLinstor(client, order, signal);
        }),
    }),
  ];
}

async function readMissingPaths(client: KubeClient, addresses: ReadonlyMap<string, string>, signal: AbortSignal) {
  const [paths, reading] = await Promise.all([readPaths(client, signal), readStorage(client, signal)]);
  const requests: LinstorRequest[] = [];
  for (const [name, address] of addresses) {
    const known = paths.addresses.get(name);
    if (known === undefined) requests.push(linstorRequests.addAddress(name, address));
    else if (known !== address)
      throw noAddress({ name, why: `LINSTOR has the address ${known} for it, but the machine has ${address}` });
  }
  const retained: string[] = [];
  const names = [...new Set([...addresses.keys(), ...paths.addresses.keys()])];
  for (const [at, one] of [...addresses.keys()].entries()) {
    const shared = reading === undefined ? [] : resourcesOn(reading, one).flatMap(([, parts]) => parts);
    for (const other of names.slice(at + 1).filter((name) => !paths.hasPath(one, name)))
      if (shared.some(({ node }) => node === other)) retained.push(`${one} and ${other}`);
      else requests.push(linstorRequests.setPath(one, other));
  }
  return { orders: requests, kept: retained };
}
