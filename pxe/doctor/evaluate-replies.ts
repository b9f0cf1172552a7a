import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseReply, type ReplyFacts } from './describe-reply.ts';
import type { Finding } from './finding.ts';
import type { ServerReply } from './probe-dhcp.ts';

/**
 * Evaluates whether the network's DHCP servers interfere with booting from Rackwright. `ours` lists this host's
 * addresses; `dhcp` is the rack file's `boot.dhcp`, if there is one.
 */
export function evaluateReplies(
  answers: readonly ServerReply[],
  ours: readonly string[],
  dhcp?: RackSpec['boot']['dhcp'],
): Finding[] {
  const read = answers.map((answer) => ({ answer, facts: parseReply(answer) }));
  const foreign = read.filter(({ facts }) => !ours.includes(facts.server));
  return [
    ...evaluateDhcpServers(read.map(({ facts }) => facts)),
    ...perServer(
      foreign.filter(({ answer, facts }) => answer.asker.transport === 'pxe' && hasOption60Only(facts)),
      (server) => evaluateOption60Only(server, dhcp === 'firmware'),
    ),
    ...perServer(
      foreign.filter(({ facts }) => facts.offeredAddress === undefined && facts.bootFile !== undefined),
      (server, { bootFile = '' }) => ({
        id: 'boot/second-proxy',
        verdict: 'fail',
        says: `${server} is a second boot server: it offers ${bootFile}, and machines use whichever offer arrives first`,
        remedy: `Stop the boot service on ${server}, or isolate it from this network.`,
      }),
    ),
    ...perServer(
      foreign.filter(({ facts }) => facts.offeredAddress !== undefined && offersBoot(facts)),
      (server, { bootFile = '' }) => ({
        id: 'boot/foreign-boot-file',
        verdict: 'fail',
        says: `DHCP server ${server} directs machines to boot ${bootFile}, so they will not boot from Rackwright`,
        remedy: `Remove options 43, 60, 66 and 67 from DHCP server ${server}.`,
      }),
    ),
    ...perServer(
      foreign.filter(
        ({ facts }) =>
          facts.offeredAddress !== undefined && facts.vendorClass === undefined && facts.bootFile !== undefined,
      ),
      (server, { bootFile = '' }) => ({
        id: 'boot/stale-boot-file',
        verdict: 'warn',
        says: `DHCP server ${server} sends a boot file name (${bootFile}): UEFI ignores it while Rackwright responds, but other firmware may not`,
        remedy: `Remove options 66 and 67 (next-server, filename) from DHCP server ${server}.`,
      }),
    ),
    ...perServer(
      foreign.filter(({ facts }) => !facts.hasServerIdentifier),
      (server) => ({
        id: 'boot/no-server-identifier',
        verdict: 'warn',
        says: `${server} replies without a server identifier (option 54), so UEFI machines ignore it`,
        remedy: `Configure ${server} to send option 54, or use another DHCP server.`,
      }),
    ),
  ];
}

const offersBoot = ({ vendorClass, bootFile, skipsDiscovery }: ReplyFacts) =>
  bootFile !== undefined && (vendorClass === 'HTTPClient' || (vendorClass === 'PXEClient' && skipsDiscovery));

/** Option 60 without discovery control makes firmware query the DHCP server itself for a boot server (BINL). */
const hasOption60Only = (facts: ReplyFacts) =>
  facts.offeredAddress !== undefined && facts.vendorClass === 'PXEClient' && !facts.skipsDiscovery;

/**
 * UEFI prefers Rackwright's offer if it has both an address and a boot file. iPXE accepts the first address offered.
 */
function evaluateOption60Only(server: string, givesAddresses: boolean): Finding {
  const id = 'boot/option-60-alone';
  const remedy = `Remove option 60 (vendor class PXEClient) from DHCP server ${server} (see docs/runbooks/option-60.md). If that is not possible, `;
  if (givesAddresses) {
    return {
      id,
      verdict: 'warn',
      says: `${server} sends option 60 without option 43: UEFI firmware gets its address from Rackwright (boot.dhcp: firmware) and boots, but iPXE may still accept the offer from ${server} and find nothing to boot`,
      remedy: `${remedy}do not boot through iPXE on this network.`,
    };
  }
  return {
    id,
    verdict: 'fail',
    says: `${server} sends option 60 without option 43: UEFI machines will query it on port 4011 and fail with PXE-E16, regardless of what Rackwright offers`,
    remedy: `${remedy}set boot.dhcp to firmware.`,
  };
}

function evaluateDhcpServers(facts: readonly ReplyFacts[]): Finding[] {
  const servers = [...new Set(facts.filter((one) => one.offeredAddress !== undefined).map(({ server }) => server))];
  const [first] = servers;
  if (first === undefined) {
    return [
      {
        id: 'boot/dhcp-server',
        verdict: 'fail',
        says: 'No DHCP server offers an address, so machines cannot boot from the network',
        remedy: 'Start a DHCP server on this network, or set boot.dhcp to full in the rack file.',
      },
    ];
  }
  if (servers.length === 1) return [{ id: 'boot/dhcp-server', verdict: 'pass', says: `${first} offers addresses` }];
  return [
    {
      id: 'boot/dhcp-server',
      verdict: 'warn',
      says: `${servers.join(' and ')} each offer addresses, so machines may use any of them`,
      remedy: 'Run only one DHCP server on this network, unless they are a failover pair that shares leases.',
    },
  ];
}

/** Returns one finding per server, although each simulated firmware got its own reply. */
function perServer(
  answers: readonly { readonly facts: ReplyFacts }[],
  find: (server: string, facts: ReplyFacts) => Finding,
): Finding[] {
  const firsts = new Map<string, ReplyFacts>();
  for (const { facts } of answers) if (!firsts.has(facts.server)) firsts.set(facts.server, facts);
  return [...firsts].map(([server, facts]) => find(server, facts));
}
