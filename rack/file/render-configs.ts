import { defineFault, Fault } from '../../core/fault.ts';
import type { Disk, InstallDisk, TalosObservation } from '../../core/machines/machine.ts';
import type { KnownMachine } from '../../core/machines/rack.ts';
import type { DiskMatch, LinkSelector, MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import {
  type MachineConfigRequest,
  placeholder,
  renderConfigForReview,
  renderMachineConfig,
  type TalosSecrets,
} from '../../talos/index.ts';
import { resolveDisk } from '../machines/matching/resolve-disk.ts';
import { resolveLinks } from '../machines/matching/resolve-links.ts';
import { matchesEntry } from '../machines/matching/resolve-machines.ts';

const machineNotListed = defineFault<{ name: string }>('installer/machine-not-listed', {
  kind: 'operator',
  exitCode: 4,
  title: ({ name }) => `The rack file has no machine ${name}`,
  state: () => 'No machine config was rendered.',
  remedy: () => 'Name a machine that is listed under machines, or omit the name to render all.',
});

export interface RenderedConfig {
  readonly name: string;
  readonly text: string;
  /** Facts that only the machine can report, and that are placeholders in the text. */
  readonly unknown: readonly string[];
}

/** What turns a config for review into one that can be applied. */
export interface RealValues {
  readonly secrets: TalosSecrets;
  readonly inventory: readonly KnownMachine[];
}

/**
 * Renders the configs of one machine or of all, offline. Without `real`, the result depends on nothing but the rack file
 * and its patches. Throws `installer/machine-not-listed`.
 */
export function renderConfigs(spec: RackSpec, name: string | undefined, real?: RealValues): RenderedConfig[] {
  const machines = spec.machines.filter((one) => name === undefined || one.name === name);
  if (name !== undefined && machines.length === 0) throw machineNotListed({ name });
  return machines.map((machine) => {
    const [known, other] = real?.inventory.filter((one) => matchesEntry(machine, one)) ?? [];
    const observation = other === undefined ? known?.lastReading?.observation : undefined;
    const request = { spec, machine, installDisk: diskOf(machine, observation), ...linksOf(machine, observation) };
    const text =
      real === undefined ? renderConfigForReview(request) : renderMachineConfig({ ...request, secrets: real.secrets });
    const { installDisk, link, members, ports, bondMembers } = request;
    const isUnknown = (value: unknown) => JSON.stringify(value).includes(placeholder);
    const unknown = [
      ...(isUnknown([installDisk.serial, installDisk.mirror?.serial]) ? ['the install disk'] : []),
      ...(isUnknown([link, members, ports, bondMembers]) ? ['link names'] : []),
    ];
    return { name: machine.name, text, unknown };
  });
}

function diskOf({ disk }: MachineSpec, observation: TalosObservation | undefined): InstallDisk {
  const choice = resolveDisk(disk, observation?.disks ?? []);
  if (choice.kind === 'one') return choice.disk;
  return { ...unreadDisk(disk), ...(disk.mirror && { mirror: unreadDisk(disk.mirror) }) };
}

function unreadDisk({ wwid, serial = wwid === undefined ? placeholder : undefined }: DiskMatch): Disk {
  const unread = {
    name: placeholder,
    path: '',
    sizeBytes: 0n,
    transport: 'nvme',
    rotational: false,
    readOnly: false,
    signatures: [],
  };
  return { ...unread, ...(serial && { serial }), ...(wwid && { wwid }) };
}

type Links = Pick<MachineConfigRequest, 'link' | 'members' | 'ports' | 'bondMembers'>;

function linksOf(machine: MachineSpec, observation: TalosObservation | undefined): Links {
  try {
    if (observation !== undefined) return resolveLinks(machine, observation);
  } catch (thrown) {
    // The last reading may be older than the cabling that the rack file describes.
    if (!(thrown instanceof Fault)) throw thrown;
  }
  let count = 0;
  const nameOf = ({ name }: LinkSelector) =>
    name === undefined || name.includes('*') ? `${placeholder}${count++}` : name;
  const { bond, links = [], bonds = [] } = machine.network ?? {};
  return {
    link: bond?.name ?? nameOf({}),
    members: bond?.members.map(nameOf) ?? [],
    ports: links.map(nameOf),
    bondMembers: bonds.map(({ members }) => members.map(nameOf)),
  };
}
