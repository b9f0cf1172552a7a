import { defineFault } from '../../../core/fault.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { resolveMachineClass } from '../../../core/rack-spec/resolve-classes.ts';
import { type SelectorClass, selectorClasses } from '../../file/classes/selector-classes.ts';
import { firstFree, firstName, takenAddresses } from './select-class-machines.ts';

/** A member of the running cluster, with the identifiers that could be read. */
export type ClusterMember = Pick<MachineSpec, 'name' | 'address' | 'mac' | 'uuid'>;

export interface MemberSources {
  /** The machines that responded with the cluster's credentials, under their hostnames. */
  readonly responding: readonly ClusterMember[];
  /** The Kubernetes Nodes; `undefined` if they could not be read. */
  readonly nodes: readonly ClusterMember[] | undefined;
  /** Names that were removed from the cluster while unreachable. */
  readonly removed: readonly string[];
}

const memberUnknown = defineFault<{ name: string; of: string }>('installer/class-member-unknown', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, of }) =>
    `The address of ${name} is unknown: it does not respond, Kubernetes cannot be queried, and class ${of} has no addresses`,
  state: () => 'Nothing was started.',
  remedy: ({ name, of }) =>
    `Add ${name} to the rack file with class ${of}, its address and its mac, or restore the state directory.`,
});

/** Whether this is a name that the class gives its machines. */
export const isNameOfClass = (name: string, of: string): boolean =>
  name.startsWith(`${of}-`) && /^[1-9]\d*$/.test(name.slice(of.length + 1));

/**
 * Adds the machines that classes once selected, recognised by their names. If Kubernetes is down, a class that is not
 * full is assumed to have unreachable members under the next names and addresses, so that the cluster is never counted
 * too small. Fault: `installer/class-member-unknown`.
 */
export function withClassMembers(spec: RackSpec, { responding, nodes, removed }: MemberSources): RackSpec {
  const machines = [...spec.machines];
  const add = (member: ClusterMember, { name, of }: SelectorClass) =>
    machines.push({ ...resolveMachineClass({ ...member, class: name }, of), isChosen: true });
  const classes = selectorClasses(spec);
  const byName = new Map([...(nodes ?? []), ...responding].map((member) => [member.name, member]));
  const members = [...byName.values()].toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  for (const one of classes) {
    for (const member of members.filter(({ name }) => isNameOfClass(name, one.name) && !removed.includes(name)))
      if (!machines.some(({ name, address }) => name === member.name || address === member.address)) add(member, one);
  }
  for (const one of nodes === undefined ? classes : []) {
    const names = new Set([...machines.map(({ name }) => name), ...removed].filter((x) => isNameOfClass(x, one.name)));
    while (names.size < (one.of.count ?? 0)) {
      const name = firstName(one.name, names);
      const address = one.of.addresses && firstFree(one.of.addresses, takenAddresses(spec, machines));
      if (!address) throw memberUnknown({ name, of: one.name });
      names.add(name);
      add({ name, address }, one);
    }
  }
  return { ...spec, machines };
}
