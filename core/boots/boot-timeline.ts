import type { StampedEvent } from '../event.ts';
import type { MacAddress } from '../values/mac-address.ts';
import { minutes } from '../values/millis.ts';
import { plural } from '../values/plural.ts';
import { spanBetween } from '../values/timestamp.ts';

/** One entry in the boot timeline of a machine. */
export interface BootTimelineEntry {
  /** ISO 8601. */
  readonly at: string;
  readonly kind: BootTimelineEntryKind;
  /** Human-readable description. */
  readonly says: string;
}

export type BootTimelineEntryKind =
  | 'offered'
  | 'unanswered'
  | 'proxy-answered'
  | 'addressed'
  /** The machine sent another boot request right after a complete download of the boot file. */
  | 'returned'
  | 'probed'
  | 'started'
  | 'broken-off'
  | 'fetched'
  /** By an iPXE script. */
  | 'sent-to-disk'
  /** Talos is running and has fetched its maintenance config. */
  | 'configured'
  | 'talos';

/** The most recent boot of one machine, from its DISCOVER until the Talos API responds. */
export interface BootTimeline {
  readonly mac: MacAddress;
  /** Name in the rack file; absent for an unknown machine. */
  readonly machine?: string;
  readonly firmware: string;
  readonly address?: string;
  readonly moments: readonly BootTimelineEntry[];
}

/** Keyed by MAC address, with the most recent boot last. */
export type BootTimelines = ReadonlyMap<MacAddress, BootTimeline>;

/** The `file` value that file events use for a maintenance config. */
export const maintenanceConfigName = 'maintenance config';

/** Entries of the boot-file table that send the machine to its local disk. */
const diskScripts: ReadonlySet<string> = new Set(['exit.ipxe', 'sanboot.ipxe']);

/** Upper bounds on tracked machines and on entries per machine, so that a boot loop cannot exhaust memory. */
const limits = { machines: 4096, strangers: 256, moments: 64 };

/** The DHCP phase. Once a boot is past it, the next DISCOVER starts a new timeline. */
const dhcpPhase: readonly BootTimelineEntryKind[] = [
  'offered',
  'unanswered',
  'proxy-answered',
  'addressed',
  'returned',
];

/** A new request within this time means that the firmware did not start the file: booting Talos takes longer. */
const returnsWithin = minutes(1);

/** Applies an event to the timelines. */
export function foldBoot(timelines: BootTimelines, event: StampedEvent): BootTimelines {
  const { at } = event;
  switch (event.type) {
    case 'boot.asked': {
      const before = timelines.get(event.mac);
      const earlierEntries = before?.moments.every(({ kind }) => dhcpPhase.includes(kind)) ? before.moments : [];
      const returned = earlierEntries.length === 0 && hasReturned(before, event);
      const card = event.networkCard === undefined ? '' : `, network card ${event.networkCard}`;
      const requestText = `${event.firmware} (${event.architecture}${card}) sent ${event.message} to port ${event.service === 'dhcp' ? '67' : '4011'}`;
      const kind = event.isAnswered ? (event.service === 'dhcp' ? 'offered' : 'proxy-answered') : 'unanswered';
      const message = event.isAnswered
        ? `${requestText} and was offered a boot file`
        : `${requestText} and was offered no boot file`;
      return put(timelines, {
        ...(before?.machine === undefined ? {} : { machine: before.machine }),
        ...(before?.address === undefined ? {} : { address: before.address }),
        mac: event.mac,
        firmware: event.firmware,
        moments: [
          ...earlierEntries,
          ...(returned
            ? [{ at, kind: 'returned', says: 'Fetched its boot file, then requested it again' } as const]
            : []),
          { at, kind, says: message },
        ],
      });
    }
    case 'boot.decided':
      if (event.machine === undefined) return timelines;
      // The decision is emitted before the request that it answers.
      return put(timelines, {
        ...(timelines.get(event.mac) ?? { mac: event.mac, firmware: event.firmware, moments: [] }),
        machine: event.machine,
      });
    case 'boot.addressed': {
      const known = timelines.get(event.mac);
      if (known === undefined || known.address === event.address) return timelines;
      const moment: BootTimelineEntry = { at, kind: 'addressed', says: `Acquired address ${event.address}` };
      return change(timelines, event.mac, { address: event.address }, moment);
    }
    case 'file.probed':
      return atAddress(timelines, event.address, {
        at,
        kind: 'probed',
        says: `Requested the size of ${event.file} (${event.protocol}, ${event.bytes} bytes)`,
      });
    case 'file.started':
      return atAddress(timelines, event.address, {
        at,
        kind: 'started',
        says: `Started fetching ${event.file} (${event.protocol}, ${event.bytes} bytes)`,
      });
    case 'file.served':
      return atAddress(timelines, event.address, { at, ...describeServed(event) });
    case 'machine.observed': {
      const known = [...timelines.values()].find(
        ({ machine, address }) => machine === event.machine || address === event.address,
      );
      if (known === undefined || known.moments.at(-1)?.kind === 'talos') return timelines;
      const moment: BootTimelineEntry = {
        at,
        kind: 'talos',
        says: `Talos is reachable at ${event.address} (${event.stage})`,
      };
      return change(timelines, known.mac, {}, moment);
    }
    default:
      return timelines;
  }
}

type BootRequestEvent = Extract<StampedEvent, { type: 'boot.asked' }>;

/**
 * Whether the machine is back without having started its boot file. A first request from iPXE means that the file was
 * started; another request from firmware, by any protocol, means that it was not.
 */
function hasReturned(before: BootTimeline | undefined, { firmware, at }: BootRequestEvent): boolean {
  const last = before?.moments.at(-1);
  const isStarted = firmware === 'ipxe' && before?.firmware !== 'ipxe';
  if (last?.kind !== 'fetched' || isStarted) return false;
  return spanBetween(last.at, at) < returnsWithin;
}

type FileServedEvent = Extract<StampedEvent, { type: 'file.served' }>;

function describeServed({
  file,
  protocol,
  bytes,
  complete,
  durationMillis,
  tftp,
}: FileServedEvent): Omit<BootTimelineEntry, 'at'> {
  const rate =
    durationMillis === undefined || durationMillis === 0
      ? ''
      : ` in ${(durationMillis / 1000).toFixed(1)} s, ${(bytes / 1e3 / durationMillis).toFixed(1)} MB/s`;
  const lost = tftp === undefined ? '' : `, ${plural(tftp.resentBlocks, 'block')} retransmitted`;
  if (complete && file === maintenanceConfigName)
    return { kind: 'configured', says: `Talos started and fetched its ${file} (${bytes} bytes)` };
  if (complete && diskScripts.has(file))
    return { kind: 'sent-to-disk', says: `iPXE was told to boot from disk (${file})` };
  const how = `${bytes} bytes of ${file} (${protocol})${rate}${lost}`;
  return complete
    ? { kind: 'fetched', says: `Fetched ${how}` }
    : { kind: 'broken-off', says: `Transfer aborted after ${how}` };
}

function change(
  timelines: BootTimelines,
  mac: MacAddress,
  facts: Partial<BootTimeline>,
  ...moments: readonly BootTimelineEntry[]
): BootTimelines {
  const known = timelines.get(mac);
  return known === undefined
    ? timelines
    : put(timelines, { ...known, ...facts, moments: [...known.moments, ...moments] });
}

function atAddress(timelines: BootTimelines, address: string, moment: BootTimelineEntry): BootTimelines {
  // Addresses are reused, so the most recent boot is the current holder.
  const known = [...timelines.values()].findLast((timeline) => timeline.address === address);
  return known === undefined ? timelines : change(timelines, known.mac, {}, moment);
}

function put(timelines: BootTimelines, timeline: BootTimeline): BootTimelines {
  const next = new Map(timelines);
  next.delete(timeline.mac);
  next.set(timeline.mac, { ...timeline, moments: timeline.moments.slice(-limits.moments) });
  // Unknown machines can be spoofed in any number, so they evict only each other, never a named machine.
  const isUnknown = timeline.machine === undefined;
  const unknownMachines = isUnknown ? [...next.values()].filter(({ machine }) => machine === undefined) : [];
  for (const { mac } of unknownMachines.slice(0, -limits.strangers)) next.delete(mac);
  for (const oldest of next.keys().take(Math.max(0, next.size - limits.machines))) next.delete(oldest);
  return next;
}
