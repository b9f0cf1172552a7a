import { type Millis, seconds } from '../values/millis.ts';
import { parseTimestamp } from '../values/timestamp.ts';
import type { BootTimeline, BootTimelineEntryKind } from './boot-timeline.ts';

/** The likely reason for a stalled boot, as far as it can be inferred from the network. */
export interface BootStall {
  /** Time of the last timeline entry. */
  readonly since: string;
  /** What the machine's console probably shows. */
  readonly shows: string;
  readonly cause: string;
  readonly remedy: string;
}

interface StallRule {
  readonly after: BootTimelineEntryKind;
  readonly waitTimeout: Millis;
  readonly when?: (timeline: BootTimeline) => boolean;
  readonly shows: string;
  readonly cause: string;
  readonly remedy: string;
}

const count = ({ moments }: BootTimeline, kind: BootTimelineEntryKind) =>
  moments.filter((one) => one.kind === kind).length;
const runDoctorRemedy = 'Run rackwright doctor boot on the boot server host: it identifies the DHCP server and option.';

/**
 * Known stalls, from the most to the least certain diagnosis. The timeouts follow EDK2, which collects offers for 3.5
 * s, sends DISCOVER at 0, 4, 12 and 28 s, and queries port 4011 at 0, 1, 3 and 6 s.
 */
const stallRules: readonly StallRule[] = [
  {
    after: 'offered',
    waitTimeout: seconds(8),
    when: (timeline) => count(timeline, 'offered') > 1,
    shows: 'PXE-E16 No valid offer received, or PXE-E51 No DHCP or proxyDHCP offers received',
    cause:
      'The machine repeats DISCOVER and accepts no offer: no DHCP server gives it an address, or it prefers another server',
    remedy: runDoctorRemedy,
  },
  {
    after: 'offered',
    waitTimeout: seconds(15),
    shows: 'PXE-E16 No valid offer received',
    cause:
      'The machine did not accept the offer: the network DHCP server sends option 60, so the machine queries that server on port 4011 instead',
    remedy: runDoctorRemedy,
  },
  {
    after: 'addressed',
    waitTimeout: seconds(20),
    shows: 'PXE-E55 ProxyDHCP service did not reply to request on port 4011, or PXE-E21 Remote boot cancelled',
    cause:
      'The machine has an address but fetches nothing: a firewall blocks port 4011, 69 or HTTP on this host, or another boot server redirected it',
    remedy: runDoctorRemedy,
  },
  {
    after: 'proxy-answered',
    waitTimeout: seconds(20),
    shows: 'PXE-E55 ProxyDHCP service did not reply to request on port 4011, or PXE-E18 Server response timeout',
    cause: 'The request on port 4011 was answered but the machine fetches nothing: the reply or TFTP does not reach it',
    remedy: 'Allow UDP 4011 and 69 to this host, including in the switches and firewalls on the path.',
  },
  {
    after: 'probed',
    waitTimeout: seconds(20),
    shows: 'PXE-E05 or Out of Resources',
    cause: 'The machine requested the file size but did not fetch the file: it has too little memory for it',
    remedy: 'Add memory to the machine, or configure its firmware for HTTP boot.',
  },
  {
    after: 'started',
    waitTimeout: seconds(120),
    shows: 'NBP filesize, and then nothing',
    cause: 'The transfer has stalled',
    remedy: 'Check the link and the MTU between this host and the machine: oversized frames are dropped silently.',
  },
  {
    after: 'broken-off',
    waitTimeout: seconds(20),
    shows: 'PXE-E32 TFTP open timeout, or PXE-E99 Unexpected network error',
    cause: 'The machine aborted the transfer',
    remedy: 'Check the link, the MTU and the firewalls between this host and the machine.',
  },
  {
    after: 'fetched',
    waitTimeout: seconds(300),
    shows: 'Access Denied, Security Violation, or a Talos console without an address',
    cause:
      'The machine fetched the file but Talos is unreachable: Secure Boot rejected a file signed with an unknown key, or Talos got no address on this network',
    remedy:
      'Check the console. For Access Denied, enrol the UKI signing key or disable Secure Boot. Otherwise check that the NIC is on this network and that DHCP is available there.',
  },
  {
    after: 'configured',
    waitTimeout: seconds(120),
    shows: 'a Talos console with no address, or with an address on another network',
    cause:
      'Talos is running with its maintenance config but is unreachable: the config may have moved it to another network',
    remedy: 'Check the addresses on the console, and boot.maintenanceConfig in the rack file.',
  },
];

const bootFileRejected = {
  shows: 'Access Denied or Security Violation',
  cause: 'The machine fetched the boot file and requested it again within a minute: the firmware did not start it',
  remedy: 'Enrol the UKI signing key or disable Secure Boot, and check that the UKI matches the architecture.',
} as const;

/**
 * Diagnoses a stalled boot; `now` is in epoch milliseconds. Returns `undefined` if the boot is progressing, has reached
 * Talos, or was never offered.
 */
export function explainStall(timeline: BootTimeline, now: Millis): BootStall | undefined {
  const last = timeline.moments.at(-1);
  if (last === undefined || last.kind === 'talos') return undefined;
  const returned = timeline.moments.find(({ kind }) => kind === 'returned');
  if (returned !== undefined) return { since: returned.at, ...bootFileRejected };
  const idleMillis = now - (parseTimestamp(last.at) ?? now);
  const row = stallRules.find(
    ({ after, waitTimeout, when }) => after === last.kind && idleMillis >= waitTimeout && (when?.(timeline) ?? true),
  );
  if (row === undefined) return undefined;
  const { shows, cause, remedy } = row;
  return { since: last.at, shows, cause, remedy };
}
