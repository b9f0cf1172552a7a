import { identityOf } from '../../../core/machines/identity.ts';
import type { BootSighting, Machine, TalosObservation } from '../../../core/machines/machine.ts';
import type { MachineReport } from '../../../core/machines/machine-report.ts';
import type { Rack } from '../../../core/machines/rack.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { describeConflict } from '../describe-conflict.ts';
import { entriesOf, reasonToHold } from '../matching/resolve-machines.ts';

export interface ReportOptions {
  /** Used to name the machines and to determine which are held. */
  readonly spec?: RackSpec | undefined;
  /** Epoch milliseconds. */
  readonly now: number;
  /** Formats epoch milliseconds as ISO 8601. */
  readonly renderTime: (at: number) => string;
}

/** Builds a report for every machine. Those in the rack file come first, in its order. */
export function reportMachines(rack: Rack, options: ReportOptions): MachineReport[] {
  const { spec } = options;
  const order = new Map(spec?.machines.map(({ name }, index) => [name, index]));
  const placeOf = ({ name }: MachineReport) => (name === undefined ? order.size : (order.get(name) ?? order.size));
  return [...rack.machines.values()]
    .map((machine) => reportMachine(machine, rack, options))
    .sort((a, b) => placeOf(a) - placeOf(b) || (a.identity < b.identity ? -1 : 1));
}

function reportMachine(machine: Machine, rack: Rack, { spec, now, renderTime }: ReportOptions): MachineReport {
  const identity = identityOf(machine, rack);
  const reading = machine.lastReading;
  const held = spec === undefined ? describeConflict(machine) : reasonToHold(machine, spec, rack);
  const name = held === undefined && spec !== undefined ? entriesOf(machine, spec)[0]?.name : undefined;
  return {
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Machine',
    ...(name === undefined ? {} : { name }),
    identity: identity.kind === 'uuid' ? identity.uuid : identity.macs.join('+'),
    identityBy: identity.kind,
    ...(identity.kind === 'uuid' ? {} : { identityReason: identity.because }),
    macs: [...machine.macs],
    ...(machine.uuid === undefined ? {} : { uuid: machine.uuid }),
    ...(machine.address === undefined ? {} : { address: machine.address }),
    state: stateOf(machine),
    ...(machine.talos === undefined ? {} : { stage: machine.talos.stage }),
    ...(held === undefined ? {} : { held }),
    conflicts: machine.conflicts?.map(({ mac, others }) => ({ mac, others: [...others] })) ?? [],
    ...(machine.firstSeen === undefined ? {} : { firstSeen: renderTime(machine.firstSeen) }),
    ...(machine.lastSeen === undefined
      ? {}
      : {
          lastSeen: renderTime(machine.lastSeen),
          ageSeconds: Math.max(0, Math.round((now - machine.lastSeen) / 1000)),
        }),
    ...(machine.boot === undefined ? {} : { boot: reportBoot(machine.boot) }),
    ...(reading === undefined ? { unknown: [] } : reportReading(reading.observation, renderTime(reading.at))),
  };
}

function stateOf({ talos, lastReading, boot }: Machine): MachineReport['state'] {
  if (talos !== undefined) return talos.mode;
  if (lastReading !== undefined) return 'silent';
  return boot === undefined ? 'seen' : 'booting';
}

const reportBoot = ({ firmware, offered }: BootSighting) => ({
  firmware,
  ...(offered === undefined ? {} : { offered }),
});

type ReadingPart = Pick<
  MachineReport,
  | 'talos'
  | 'system'
  | 'processors'
  | 'memory'
  | 'firmwareMode'
  | 'secureBoot'
  | 'switchPorts'
  | 'links'
  | 'disks'
  | 'leftovers'
  | 'unknown'
>;

function reportReading(observation: TalosObservation, readAt: string): ReadingPart {
  const { hardware = {}, links, addresses, disks, leftovers, unknown = [] } = observation;
  const { version, mode, isReady, unmetConditions, fingerprint, systemDisk } = observation;
  const { system, processors, memory, firmwareMode, secureBoot, switchPorts } = hardware;
  return {
    talos: {
      version,
      mode,
      readAt,
      ready: isReady,
      unmetConditions: [...unmetConditions],
      ...(fingerprint === undefined ? {} : { fingerprint }),
      ...(systemDisk === undefined ? {} : { systemDisk }),
    },
    ...(system === undefined ? {} : { system }),
    ...(processors === undefined ? {} : { processors: [...processors] }),
    ...(memory === undefined ? {} : { memory: { totalMiB: memory.totalMiB, modules: [...memory.modules] } }),
    ...(firmwareMode === undefined ? {} : { firmwareMode }),
    ...(secureBoot === undefined ? {} : { secureBoot }),
    ...(switchPorts === undefined ? {} : { switchPorts: [...switchPorts] }),
    links: links.map(({ bond: _, altNames: __, ...link }) => ({
      ...link,
      addresses: addresses.filter((one) => one.link === link.name).map(({ cidr }) => cidr),
    })),
    disks: disks.map(({ sizeBytes, signatures, contents, isUnprobed, layout: _, array: __, ...disk }) => ({
      ...disk,
      sizeBytes: sizeBytes.toString(),
      ...(isUnprobed ? {} : { signatures: [...signatures], contents: [...(contents ?? [])] }),
    })),
    // On a configured machine these partitions belong to the current install.
    ...(leftovers === undefined || observation.mode === 'configured' ? {} : { leftovers: [...leftovers] }),
    unknown: [...unknown],
  };
}
