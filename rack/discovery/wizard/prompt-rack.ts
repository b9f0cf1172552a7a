import { parseIpv4, renderIpv4 } from '../../../core/values/ipv4.ts';
import { plural } from '../../../core/values/plural.ts';
import { type Starter, type StarterEntry, subnetOf } from '../render-starter.ts';
import { promptMachines } from './prompt-machines.ts';
import { addressProblem, parseListAnswer, type Wizard } from './question.ts';

/** Prompts for the rack file values that `known` lacks. `own` is this host's address on the machine network. */
export function* promptRack(known: Starter & { readonly subnet: string }, own: string): Wizard<Starter> {
  const subnet = subnetOf(known.machines) ?? known.subnet;
  const entries = yield* promptMachines(known.machines);
  const name = yield {
    id: 'name',
    explains: ['The cluster name cannot be changed later. It also names the kubeconfig.'],
    label: 'Cluster name',
    proposed: known.name,
    refuses: (answer) =>
      /^[a-z]([a-z\d-]{0,61}[a-z\d])?$/.test(answer)
        ? undefined
        : 'Use lower-case letters, digits and hyphens, starting with a letter.',
  };
  const taken = new Map(known.machines.map(({ address = '', id }) => [address, `machine ${id}`]));
  const [gateway] = parseListAnswer(
    yield {
      id: 'gateway',
      explains: [
        'Machines pull images through the gateway. Without one they need registry mirrors: see docs/rack-file.md.',
      ],
      label: `Default gateway in ${subnet}`,
      proposed: 'none',
      refuses: (answer) => (answer === 'none' ? undefined : addressProblem(answer, subnet, taken)),
    },
  );
  taken.set(own, 'this host').set(gateway ?? '', 'the gateway');
  const nameservers = yield* promptServers('DNS servers', 'Machines resolve registry names by DNS.');
  const timeServers = yield* promptServers(
    'time servers',
    'etcd does not start until the clock is synchronized by NTP.',
  );
  const vip = yield {
    id: 'vip',
    explains: ['The control planes share a VIP for the Kubernetes API. It must be unused and outside any DHCP pool.'],
    label: `Control plane VIP in ${subnet}`,
    proposed: known.vip,
    refuses: (answer) => addressProblem(answer, subnet, taken),
  };
  const chosen = yield* promptAddresses(entries, subnet, taken.set(vip, 'the VIP'));
  return { ...known, name, gateway, nameservers, timeServers, vip, chosen };
}

function* promptServers(what: string, why: string): Wizard<readonly string[]> {
  return parseListAnswer(
    yield {
      id: what,
      explains: [`${why} Without your own ${what}, Talos uses public ones.`],
      label: `Addresses of ${what}`,
      proposed: 'none',
      refuses: (answer) =>
        parseListAnswer(answer).every((word) => parseIpv4(word) !== undefined)
          ? undefined
          : 'Enter IPv4 addresses, or none.',
    },
  );
}

function* promptAddresses(
  entries: readonly StarterEntry[],
  subnet: string,
  taken: ReadonlyMap<string, string>,
): Wizard<readonly StarterEntry[]> {
  const row = (first: string) => {
    const value = parseIpv4(first);
    return value === undefined ? [first] : entries.map((_, at) => renderIpv4(value + at));
  };
  const first = yield {
    id: 'addresses',
    explains: [
      'Installed machines have static addresses. They can keep their current ones if you remove those from your DHCP pool.',
    ],
    label: `First address of a free range for ${plural(entries.length, 'machine')}`,
    proposed: 'keep',
    refuses: (answer) =>
      answer === 'keep'
        ? undefined
        : row(answer)
            .map((one) => addressProblem(one, subnet, taken))
            .find(Boolean),
  };
  const addresses = first === 'keep' ? [] : row(first);
  return entries.map(({ machine, words }, at) => ({ machine, words: { ...words, address: addresses[at] } }));
}
