import type { Link } from '../../core/machines/machine.ts';
import type { LinkSelector, MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { plural } from '../../core/values/plural.ts';
import { fail, type MachineCheck, notReachableYet, pass, unknown } from './check.ts';

/**
 * The minimum link speed. Below it, image pulls and etcd are too slow; a link that negotiated 100 Mbit/s usually has a
 * bad cable.
 */
const minMbit = 1000;
export const defaultMtu = 1500;

/** Preflight checks of the network interfaces that a machine will use. */
export const linkChecks: readonly MachineCheck[] = [
  {
    id: 'link-speed',
    title: 'the network links are up and fast enough',
    evaluate: ({ entry, talos }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      const carrier = talos.addresses.find(({ cidr }) => cidr.split('/')[0] === talos.address)?.link;
      const used = talos.links.filter((link) => link.isPhysical && isUsed(entry, link, carrier));
      if (used.length === 0)
        return unknown(
          'The interface that will have the address is unknown.',
          `Set mac for ${entry.name} in the rack file.`,
        );
      const down = used.filter(({ isUp }) => !isUp);
      const cableHint = 'Check the cable, its other end, and the speed setting of the switch port.';
      if (down.length > 0) return fail(`No link on ${namesOf(down)}.`, cableHint);
      const unknownSpeed = used.filter(({ speedMbit }) => speedMbit === undefined);
      if (unknownSpeed.length > 0)
        return unknown(`The link is up, but no speed is reported for ${namesOf(unknownSpeed)}.`, cableHint);
      const slow = used.filter(({ speedMbit = 0 }) => speedMbit < minMbit);
      const message = used.map(({ name, speedMbit = 0 }) => `${name} runs at ${speedMbit} Mbit/s`).join(', ');
      return slow.length === 0 ? pass(`${message}.`) : fail(`${message}; ${minMbit} Mbit/s is required.`, cableHint);
    },
  },
  {
    id: 'bond',
    title: 'the bond has its members and its LACP partner',
    evaluate: ({ entry, talos }) => {
      const bond = entry.network?.bond;
      if (bond === undefined) return pass('It has no bond.');
      if (talos === undefined) return notReachableYet(entry.name);
      const physical = talos.links.filter(({ isPhysical }) => isPhysical);
      const members = physical.filter((link) => bond.members.some((selector) => matchesLink(selector, link)));
      const lost = bond.members.filter((selector) => !physical.some((link) => matchesLink(selector, link)));
      const hint = `Correct the members of ${bond.name} in the rack file, or check the cables.`;
      if (lost.length > 0)
        return fail(
          `No interface of ${entry.name} matches ${lost.map((selector) => Object.values(selector).join(' ')).join(', ')}.`,
          hint,
        );
      if (bond.count !== undefined && members.length !== bond.count)
        return fail(
          `${bond.name} should have ${plural(bond.count, 'member')}, but its selectors match ${namesOf(members)}.`,
          hint,
        );
      const down = members.filter(({ isUp }) => !isUp);
      if (down.length > 0) return fail(`No link on ${namesOf(down)} of ${bond.name}.`, hint);
      const message = `${namesOf(members)} of ${bond.name} ${members.length === 1 ? 'is' : 'are'} up`;
      if (bond.mode !== '802.3ad') return pass(`${message}.`);
      const seen = talos.links.find((link) => link.bond?.mode === '802.3ad' && isBondOf(link, members));
      if (seen === undefined)
        return unknown(
          `${message}; LACP on the switch can only be verified with a bond, and the machine booted without one.`,
          `Check the LACP group on the switch, or boot ${entry.name} with the kernel argument bond=${bond.name}:${members.map(({ name }) => name).join(',')}:mode=802.3ad.`,
        );
      // The bond's speed is the sum of its active LACP members. Without a partner, only one is active.
      const [used, total] = [seen.speedMbit ?? 0, members.reduce((sum, { speedMbit = 0 }) => sum + speedMbit, 0)];
      const speeds = `${seen.name} of ${namesOf(members)} runs at ${used} of ${total} Mbit/s`;
      if (seen.isUp && total > 0 && used >= total && members.length > 1)
        return pass(`${speeds}: LACP uses all members.`);
      if (members.length === 1) return unknown(`${speeds}: LACP cannot be verified with one member.`, hint);
      return fail(
        `${speeds}: LACP does not use all members.`,
        'Put its switch ports in one LACP group (on one switch or an MLAG pair).',
      );
    },
  },
  {
    id: 'mtu',
    title: 'all machines use the same MTU, and the network supports it',
    evaluate: ({ spec, entry, talos, probes: { packets } }) => {
      const wanted = entry.network?.mtu ?? defaultMtu;
      const others = spec.machines.filter((other) => (other.network?.mtu ?? defaultMtu) !== wanted);
      if (others.length > 0)
        return fail(
          `The MTU of ${entry.name} (${wanted}) differs from that of ${others.map(({ name }) => name).join(', ')}.`,
          'Give all machines in one network the same mtu in the rack file.',
        );
      if (talos === undefined) return notReachableYet(entry.name);
      const known = talos.links.filter(({ isPhysical, isUp, mtu }) => isPhysical && isUp && mtu !== undefined);
      const now = known.map(({ name, mtu }) => `${name} ${mtu}`).join(', ');
      const carries = now === '' ? 'its current MTU is unknown' : `current MTU: ${now}`;
      if (packets === undefined || packets.kind === 'not-probed')
        return unknown(
          `Packets of ${wanted} bytes could not be tested: ${packets?.why ?? 'not yet'}; ${carries}.`,
          `Make sure that every switch on the path supports an MTU of ${wanted}, for example with ping -M do -s ${wanted - 28}.`,
        );
      if (packets.kind === 'lost')
        return fail(
          `A packet of ${packets.sizeBytes} bytes from this computer does not reach it, but a small one does; ${carries}.`,
          `Set an MTU of ${wanted} on every switch on the path, or give all machines a smaller mtu in the rack file.`,
        );
      if (packets.sizeBytes >= wanted)
        return pass(`A packet of ${packets.sizeBytes} bytes from this computer reaches it; ${carries}.`);
      return unknown(
        `A packet of ${packets.sizeBytes} bytes from this computer reaches it; ${wanted} bytes could not be tested.`,
        `To test it, set an MTU of ${wanted} on this computer's interface and have DHCP give it to the machine (option 26).`,
      );
    },
  },
];

/** Whether a link is a bond of exactly these members. */
const isBondOf = ({ bond }: Link, members: readonly Link[]): boolean =>
  bond?.ports.toSorted().join() ===
  members
    .map(({ name }) => name)
    .toSorted()
    .join();

const namesOf = (links: readonly Link[]): string => links.map(({ name }) => name).join(', ') || 'no interface';

/**
 * Whether the machine will use a link: a bond member, or else the link with its MAC address, or else the one it
 * currently responds on.
 */
function isUsed(entry: MachineSpec, link: Link, carrier: string | undefined): boolean {
  const bond = entry.network?.bond;
  if (bond !== undefined) return bond.members.some((selector) => matchesLink(selector, link));
  return entry.mac === undefined ? link.name === carrier : link.mac === entry.mac;
}

function matchesLink({ mac, name, driver, minSpeedMbps }: LinkSelector, link: Link): boolean {
  return (
    (mac === undefined || link.mac === mac) &&
    (name === undefined || matchesGlob(name, link.name)) &&
    (driver === undefined || link.driver === driver) &&
    (minSpeedMbps === undefined || (link.speedMbit ?? 0) >= minSpeedMbps)
  );
}

/** Glob match, where `*` matches any text. */
const matchesGlob = (pattern: string, text: string): boolean =>
  new RegExp(
    `^${pattern
      .split('*')
      .map((part) => part.replaceAll(/[^\w]/g, '\\$&'))
      .join('.*')}$`,
  ).test(text);
