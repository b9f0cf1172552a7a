import { isInSubnet } from '../../values/ipv4.ts';
import { extraLinksOf } from '../keys/machine-network.ts';
import type { PoolKind } from '../keys/storage.ts';
import { barePool, poolsOf } from '../pools-of.ts';
import type { RackFileSpec } from '../rack-spec.ts';
import { classOf } from '../resolve-classes.ts';
import type { ReportIssue } from './report-issue.ts';

/** Checks that each pool can be created and has the same kind on every machine. */
export function checkPools({ machines, classes = {}, nodeAgent }: RackFileSpec, refuse: ReportIssue): void {
  const owners = [
    ...Object.entries(classes).map(([name, { storage }]) => ({ storage, path: ['classes', name] })),
    ...machines.map(({ storage }, at) => ({ storage, path: ['machines', at] })),
  ];
  const kinds = new Map<string, PoolKind>();
  for (const { storage = [], path } of owners) {
    const names = poolsOf({ storage }).map(({ name }) => name);
    for (const [at, one] of storage.entries()) {
      const here = [...path, 'storage', at];
      const { name, kind, mirror } = 'disks' in one ? one : barePool([one]);
      const elsewhere = kinds.get(name) ?? kind;
      kinds.set(name, elsewhere);
      if ('disks' in one && names.indexOf(name) !== names.lastIndexOf(name))
        refuse(here, `pool ${name} is defined twice; allowed: another name, or one pool with a list of disks`);
      else if (elsewhere !== kind)
        refuse(here, `pool ${name} is ${kind} here and ${elsewhere} elsewhere; allowed: one kind per pool name`);
      if (mirror && kind === 'lvm')
        refuse([...here, 'mirror'], 'is not supported with lvm; allowed: with lvm-thin or zfs');
      if (mirror && kind === 'lvm-thin' && nodeAgent === undefined) refuse([...here, 'mirror'], needsAgent);
    }
  }
}

const needsAgent = 'requires the node agent; allowed: with its image set in nodeAgent';

/** Checks that the top-level `storage` settings are consistent with the machines. */
export function checkStorageSettings(file: RackFileSpec, refuse: ReportIssue): void {
  const { storage, nodeAgent } = file;
  if (storage?.driver === 'local') {
    if (nodeAgent === undefined) refuse(['storage', 'driver'], `local ${needsAgent}`);
    for (const key of ['replicas', 'network'] as const)
      if (storage[key] !== undefined)
        refuse(['storage', key], 'has no effect for local volumes; allowed: with driver: linstor');
  } else if (storage?.network !== undefined) checkReplication(file, storage.network, refuse);
}

function checkReplication(file: RackFileSpec, subnet: string, refuse: ReportIssue): void {
  for (const [at, entry] of file.machines.entries()) {
    const of = classOf(file, entry);
    if ((entry.storage ?? of?.storage ?? []).length === 0) continue;
    const isThere = extraLinksOf({ ...of?.network, ...entry.network }).some(
      ({ dhcp, address = '' }) => dhcp === true || isInSubnet(address.split('/')[0] ?? '', subnet),
    );
    if (!isThere)
      refuse(
        ['machines', at],
        `has a pool but no address in storage.network; allowed: an address in ${subnet}, or dhcp, under network.vlans or network.links`,
      );
  }
}
