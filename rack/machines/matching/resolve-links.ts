import { defineFault } from '../../../core/fault.ts';
import type { Link, TalosObservation } from '../../../core/machines/machine.ts';
import type { BondSpec, LinkSelector, MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { plural } from '../../../core/values/plural.ts';

const noLink = defineFault<{ name: string; address: string }>('installer/no-link', {
  kind: 'operator',
  title: ({ name, address }) =>
    `Cannot determine which network link of ${name} should get its address: no physical link has ${address}`,
  state: ({ name }) => `Nothing was written to ${name}.`,
  remedy: ({ name }) => `Set the mac of ${name} in the rack file to that of the link.`,
});

const linkAmbiguous = defineFault<{ name: string; where: string; why: string; links: readonly string[] }>(
  'installer/link-unclear',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ name, where, why, links }) =>
      `${where} of ${name} ${why}; available links:${links.map((link) => `\n    ${link}`).join('')}`,
    state: ({ name }) => `Nothing was written to ${name}.`,
    remedy: () => 'Correct the selector in the rack file or connect the missing port, then run the same command again.',
  },
);

/** The links that a machine's config refers to, by kernel name. */
export interface ResolvedLinks {
  /** The link that gets the machine address, if there is no bond. */
  readonly link: string;
  /** The ports of its bond. */
  readonly members?: readonly string[];
  /** Its additional links, in rack file order. */
  readonly ports?: readonly string[];
  readonly bondMembers?: readonly (readonly string[])[];
}

/**
 * Resolves a machine's link selectors, without guessing. Faults: `installer/no-link`, and `installer/link-unclear` if a
 * selector matches no link, too many, or one that is already used.
 */
export function resolveLinks(entry: MachineSpec, observation: TalosObservation): ResolvedLinks {
  const { bond, links: additional = [], bonds = [] } = entry.network ?? {};
  const physical = observation.links.filter(({ isPhysical }) => isPhysical);
  const refuse = (where: string, why: string) =>
    linkAmbiguous({ name: entry.name, where, why, links: physical.map(renderLink) });
  const taken = new Map<string, string>();
  const take = (where: string, link: Link) => {
    const other = taken.get(link.name);
    if (other !== undefined) throw refuse(where, `matches ${link.name}, which is already ${other}`);
    taken.set(link.name, where);
    return link.name;
  };

  const membersOf = ({ members: selectors, count }: BondSpec, key: string) => {
    const members = selectors.flatMap((selector, at) => {
      const where = `${key}.members[${at}]`;
      const fitting = physical.filter((link) => matchesSelector(selector, link));
      if (fitting.length === 0) throw refuse(where, 'matches no link');
      if (selector.mac !== undefined && fitting.length > 1) throw refuse(where, `matches ${fitting.length} links`);
      // A port may match several selectors, for example by MAC address and by driver.
      return fitting.filter(({ name }) => !taken.has(name)).map((link) => take(where, link));
    });
    if (count !== undefined && members.length !== count)
      throw refuse(key, `requires ${plural(count, 'port')}, but matches ${members.length}`);
    if (members.length === 0) throw refuse(key, 'matches only links that are already used');
    return members;
  };
  const members = bond && membersOf(bond, 'network.bond');
  const link = bond === undefined ? resolvePrimaryLink(entry, observation) : bond.name;
  const [carrier] = bond === undefined ? physical.filter(({ name }) => name === link) : [];
  if (carrier !== undefined) take('the link with the machine address', carrier);
  const ports = additional.map((selector, at) => {
    const where = `network.links[${at}]`;
    const [port, ...more] = physical.filter((one) => matchesSelector(selector, one));
    if (port === undefined) throw refuse(where, 'matches no link');
    if (more.length > 0) throw refuse(where, `matches ${more.length + 1} links; allowed: exactly one`);
    return take(where, port);
  });
  const bondMembers = bonds.map((one, at) => membersOf(one, `network.bonds[${at}]`));
  return {
    link,
    ...(bonds.length === 0 ? {} : { bondMembers }),
    ...(members === undefined ? {} : { members }),
    ...(ports.length === 0 ? {} : { ports }),
  };
}

/**
 * Kernel name of the link for the machine address: the one with the entry's MAC address, otherwise the one that it
 * responds on.
 */
function resolvePrimaryLink(entry: MachineSpec, { links, addresses, address }: TalosObservation): string {
  const named = links.find((link) => link.isPhysical && link.mac === entry.mac);
  if (named !== undefined) return named.name;
  const carrier = addresses.find(({ cidr }) => cidr.split('/')[0] === address);
  const physical = links.find((link) => link.isPhysical && link.name === carrier?.link);
  if (physical === undefined) throw noLink({ name: entry.name, address });
  return physical.name;
}

/** An unknown property does not match. */
function matchesSelector({ mac, name, driver, minSpeedMbps }: LinkSelector, link: Link): boolean {
  return (
    (mac === undefined || link.mac === mac) &&
    (name === undefined || matchesGlob(name, link.name)) &&
    (driver === undefined || link.driver === driver) &&
    (minSpeedMbps === undefined || (link.speedMbit ?? 0) >= minSpeedMbps)
  );
}

/** `*` is a wildcard. */
function matchesGlob(pattern: string, text: string): boolean {
  const parts = pattern.split('*').map((part) => part.replaceAll(/[.+?^${}()|[\]\\]/g, String.raw`\$&`));
  return new RegExp(`^${parts.join('.*')}$`).test(text);
}

const renderLink = ({ name, mac, driver, speedMbit, isUp }: Link): string =>
  [name, mac, driver, speedMbit === undefined ? undefined : `${speedMbit} Mbit/s`, isUp ? 'up' : 'down']
    .filter((word) => word !== undefined)
    .join(' ');
