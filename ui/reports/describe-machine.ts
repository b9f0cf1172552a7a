import type { MachineReport } from '../../core/machines/machine-report.ts';
import { plural } from '../../core/values/plural.ts';
import { printable } from '../text/printable.ts';
import { renderBytes } from '../text/render-bytes.ts';
import type { TerminalStyle } from '../text/terminal-style.ts';
import { renderAge, renderMebibytes } from './machine-table.ts';

/** Renders a machine's details as text, with a reason for each unknown value. */
export function describeMachine(machine: MachineReport, style: Pick<TerminalStyle, 'isUtf8'>): string[] {
  return [
    ...identityLines(machine),
    ...hardwareLines(machine),
    ...bmcLines(machine),
    ...section('Processors', machine.processors?.map(processorLine)),
    ...section('Memory modules', machine.memory?.modules.map(moduleLine)),
    ...section('Links', machine.links?.map(linkLine)),
    ...section('Disks', machine.disks?.flatMap(diskLines)),
    ...section(
      'Leftovers from a previous Talos install',
      machine.leftovers?.map(({ partition, label, mayHold }) => `${label} on ${partition}: may contain ${mayHold}`),
    ),
    ...section(
      'Unknown',
      machine.unknown.map(({ fact, why }) => `${fact}: ${why}`),
    ),
  ].map((line) => printable(line, style));
}

function identityLines(machine: MachineReport): string[] {
  const { name, identity, identityReason, uuid, macs, state, stage, address, held, conflicts, boot, talos } = machine;
  return [
    field('Name', name ?? 'not in a rack file'),
    field('Identity', identity + (identityReason === undefined ? '' : ` (${identityReason})`)),
    field('UUID', uuid),
    field('MAC addresses', macs.join(', ')),
    field('State', stage === undefined || stage === state ? state : `${state}, ${stage}`),
    ...(held === undefined ? [] : [field('Held', held)]),
    ...(machine.locked === undefined ? [] : [field('Locked', machine.locked)]),
    ...conflicts.map(({ mac, others }) => field('Conflict', `${mac} is also used by ${others.join(', ')}`)),
    field('Address', address),
    field('Last seen', seen(machine)),
    ...(boot === undefined
      ? []
      : [field('Boot', `${boot.firmware}${boot.offered === undefined ? '' : `, offered ${boot.offered}`}`)]),
    ...(talos === undefined
      ? []
      : [
          field('Talos', `${talos.version}, ${talos.mode}, read ${talos.readAt}`),
          ...(talos.fingerprint === undefined ? [] : [field('Fingerprint', talos.fingerprint)]),
          field('System disk', talos.systemDisk === undefined ? 'none' : `/dev/${talos.systemDisk}`),
          ...talos.unmetConditions.map((condition) => field('Not ready', condition)),
        ]),
  ];
}

function hardwareLines({ system, firmwareMode, secureBoot, memory, switchPorts = [] }: MachineReport): string[] {
  return [
    field('Vendor', system?.vendor),
    field('Product', system?.product),
    field('Serial', system?.serial),
    field('Firmware', firmwareMode),
    field('Secure Boot', secureBoot === undefined ? undefined : secureBoot ? 'on' : 'off'),
    field('Memory', memory === undefined ? undefined : renderMebibytes(memory.totalMiB)),
    ...switchPorts.map((one) => field('Switch port', `${one.link} to ${one.switch} ${one.port}`)),
  ];
}

function bmcLines({ bmc }: MachineReport): string[] {
  if (bmc === undefined) return [];
  return [
    field('BIOS version', bmc.biosVersion),
    field('BMC firmware', bmc.firmwareVersion),
    field('Health', bmc.health),
    ...bmc.problems.map(({ component, health }) => `  ${component}: ${health}`),
    ...bmc.unread.map((why) => `  not read: ${why}`),
  ];
}

type Item<Key extends 'processors' | 'links' | 'disks'> = NonNullable<MachineReport[Key]>[number];

const processorLine = ({ socket, model, cores, threads, maxSpeedMHz }: Item<'processors'>): string =>
  words([
    socket,
    model ?? 'model unknown',
    cores === undefined ? 'cores unknown' : plural(cores, 'core'),
    threads === undefined ? undefined : plural(threads, 'thread'),
    maxSpeedMHz === undefined ? undefined : `${maxSpeedMHz} MHz`,
  ]);

const moduleLine = ({
  slot,
  sizeMiB,
  speedMTs,
  vendor,
  serial,
  part,
}: NonNullable<MachineReport['memory']>['modules'][number]) =>
  words([
    slot,
    renderMebibytes(sizeMiB),
    speedMTs === undefined ? undefined : `${speedMTs} MT/s`,
    vendor,
    part,
    serial === undefined ? undefined : `serial ${serial}`,
  ]);

const linkLine = ({
  name,
  mac,
  isUp,
  isPhysical,
  speedMbit,
  duplex,
  driver,
  addresses,
  product,
}: Item<'links'>): string =>
  words([
    name,
    mac,
    isUp ? 'up' : 'down',
    isPhysical ? undefined : 'virtual',
    speedMbit === undefined ? 'speed unknown' : `${speedMbit} Mbit/s`,
    duplex === undefined ? undefined : `${duplex} duplex`,
    driver,
    product,
    ...addresses,
  ]);

function diskLines({
  path,
  sizeBytes,
  transport,
  model,
  serial,
  wwid,
  slot,
  rotational,
  readOnly,
  signatures,
}: Item<'disks'>): string[] {
  const known = words([
    path,
    renderBytes(Number(sizeBytes)),
    transport,
    rotational ? 'rotational' : undefined,
    readOnly ? 'read-only' : undefined,
    model,
    serial === undefined ? 'no serial' : `serial ${serial}`,
    wwid === undefined ? undefined : `wwid ${wwid}`,
    slot === undefined ? undefined : `slot ${slot}`,
  ]);
  if (signatures === undefined) return [known, '  contents not inspected yet'];
  return [
    known,
    ...(signatures.length === 0 ? ['  blank (Talos found no signatures)'] : signatures.map((one) => `  ${one}`)),
  ];
}

const field = (name: string, value: string | undefined): string => `${`${name}:`.padEnd(16)}${value ?? 'unknown'}`;

const section = (title: string, lines: readonly string[] | undefined): string[] => [
  '',
  `${title}:`,
  ...(lines === undefined ? ['  unknown'] : lines.length === 0 ? ['  none'] : lines.map((line) => `  ${line}`)),
];

const seen = ({ lastSeen, ageSeconds }: MachineReport) =>
  lastSeen === undefined || ageSeconds === undefined ? undefined : `${lastSeen} (${renderAge(ageSeconds)} ago)`;

const words = (parts: readonly (string | undefined)[]): string => parts.filter((part) => part !== undefined).join(' ');
