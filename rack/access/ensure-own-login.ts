import { basename } from 'node:path';
import { defineFault } from '../../core/fault.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { listPresent, resourceKinds, type TalosLogin } from '../../talos/index.ts';
import { readMacs } from '../../talos/reading/read-machine.ts';
import { matchesEntry } from '../machines/matching/resolve-machines.ts';
import type { ClusterAccess } from './cluster-access.ts';
import { queryAny } from './query-any.ts';
import { isExplicit, type TalosconfigChoice } from './read-talosconfig.ts';
import { hasRole, rolesFor } from './require-role.ts';

const otherCluster = defineFault<{ login: TalosLogin; name: string }>('rack/context-of-other-cluster', {
  kind: 'operator',
  exitCode: 4,
  title: ({ login, name }) =>
    `Context ${login.context} of ${login.path} leads to a machine without the MAC address or UUID of ${name}`,
  state: () => 'Nothing was read from etcd or written.',
  remedy: () => 'Select the context of this cluster with --talosconfig and --context, or correct the rack file.',
});

const unverified = defineFault<{ login: TalosLogin; rack: string }>('rack/context-unverified', {
  kind: 'operator',
  exitCode: 4,
  title: ({ login, rack }) =>
    `Context ${login.context} of ${login.path} has an address of ${rack}, but its role cannot verify that it is the same cluster`,
  state: () => 'No machine was contacted.',
  remedy: () => 'If it is, select it with --context. Otherwise pass the right talosconfig with --talosconfig.',
});

/**
 * Checks that a talosconfig leads to the rack file's machines, because sites often use the same addresses. A role that
 * cannot read their identity must be selected by a flag or named after the rack. Faults: `rack/context-of-other-cluster`,
 * `rack/context-unverified`, and those of the Talos client.
 */
export async function ensureOwnLogin(
  { name: rack, machines }: Pick<RackSpec, 'name' | 'machines'>,
  { login, choice = {} }: { readonly login: TalosLogin; readonly choice?: TalosconfigChoice | undefined },
  talos: ClusterAccess['talos'],
): Promise<void> {
  if (!hasRole(login, rolesFor.read)) {
    // talosctl names a context ROLE@CLUSTER.
    const isNamed = login.context.split('@').at(-1) === rack || basename(login.path) === `${rack}.talosconfig`;
    if (!isNamed && !isExplicit(choice)) throw unverified({ login, rack });
    return;
  }
  const finished = new AbortController();
  const options = { signal: finished.signal };
  await queryAny(
    machines.filter(({ role }) => role === 'controlplane'),
    (entry) =>
      talos(entry, async (client) => {
        const macs = (await readMacs(client, options)) as readonly MacAddress[];
        const uuid = (await listPresent(client, resourceKinds.systemInformations, options))?.[0]?.spec.uuid;
        if (!matchesEntry(entry, { macs, ...(uuid === undefined ? {} : { uuid: uuid.toLowerCase() }) }))
          throw otherCluster({ login, name: entry.name });
      }),
  ).finally(() => finished.abort());
}
