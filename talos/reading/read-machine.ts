import type { z } from 'zod';
import type { Disk, Link, SystemInformation, TalosObservation } from '../../core/machines/machine.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { diskContentsOf, leftoversOn, renderContent } from '../client/resources/disk-signatures.ts';
import { resourceKinds as kinds, type TypedKind } from '../client/resources/resource-kinds.ts';
import { isPresent, listPresent, listTyped, type TypedResource } from '../client/resources/typed-resources.ts';
import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';
import { talosInvalidResponse, talosNotSupported } from '../wire/talos-faults.ts';
import { layoutOf } from './disk-layout.ts';
import { readHardware, systemOf } from './read-hardware.ts';
import { stageOf } from './read-stage.ts';
import { withSwitchPorts } from './read-switch-ports.ts';

/**
 * Reads a machine's current state from its resources. Facts that are constant within a boot are reused from `before` if
 * it is from the same boot, and unsupported ones are omitted. Throws `talos/garbled` if a disk, a block device or the
 * system disk cannot be parsed.
 */
export async function readMachine(
  client: TalosClient,
  before: TalosObservation | undefined,
  options: CallOptions,
): Promise<Omit<TalosObservation, 'address' | 'mode'>> {
  const list = async <Spec extends z.ZodType>(kind: TypedKind<Spec>) =>
    (await listPresent(client, kind, options)) ?? [];
  const [information, links, addresses, disks, devices, volumes, systemDisk, status, version] = await Promise.all([
    list(kinds.systemInformations),
    list(kinds.linkStatuses),
    list(kinds.addressStatuses),
    readAllRequired(client, kinds.disks, options),
    readAllRequired(client, kinds.blockDevices, options),
    list(kinds.discoveredVolumes),
    readAll(client, kinds.systemDisks, options),
    list(kinds.machineStatuses),
    list(kinds.versions),
  ]);
  const uuid = information[0]?.spec.uuid?.toLowerCase();
  // A board without SMBIOS has no system information, but the version resource is also recreated on each boot.
  const bootMark = information[0]?.created ?? version[0]?.created ?? '';
  const inventory = await inventoryOf(client, { bootMark, before, system: systemOf(information[0]) }, options);
  const stage = stageOf(status[0], version[0]);
  const installedOn = systemDisk?.[0]?.spec.diskID;
  const found = volumes.map(({ id, spec }) => ({
    id,
    name: spec.name,
    ...(spec.parent === undefined ? {} : { parent: spec.parent }),
    ...(spec.partition_label === undefined ? {} : { partitionLabel: spec.partition_label }),
  }));
  const blockDevices = devices.map(({ id, spec: { parent, secondaries } }) => ({
    id,
    secondaries,
    ...(parent === undefined || parent === '' ? {} : { parent }),
  }));
  const real = disks
    .filter(isDisk)
    .map((resource) => ({ resource, contents: diskContentsOf(resource.id, found, blockDevices) }));
  return {
    ...stage,
    bootMark,
    ...(uuid === undefined ? {} : { uuid }),
    links: links.flatMap((link) => linkOf(link, links)),
    addresses: addresses.flatMap(({ spec: { address, linkName } }) =>
      address === undefined || linkName === undefined || linkName === 'lo' ? [] : [{ link: linkName, cidr: address }],
    ),
    disks: real.map(({ resource, contents }) => ({
      ...diskOf(resource),
      signatures: contents?.map((content) => renderContent(resource.id, content)) ?? [],
      ...(contents === undefined ? { isUnprobed: true } : { contents }),
      ...layoutOn(resource.id, volumes),
    })),
    ...(installedOn === undefined ? {} : { systemDisk: installedOn }),
    leftovers: real.flatMap(({ resource, contents = [] }) => leftoversOn(resource.id, contents)),
    ...(await withSwitchPorts(inventory, { client, version: stage.version }, options)),
  };
}

/** Omits the layout if nothing was recognized. */
function layoutOn(disk: string, volumes: Parameters<typeof layoutOf>[1]): Pick<Disk, 'layout'> {
  const layout = layoutOf(disk, volumes);
  return layout.length === 0 ? {} : { layout };
}

/** Returns the facts that are constant within a boot, reading them once per boot. */
async function inventoryOf(
  client: TalosClient,
  {
    bootMark,
    before,
    system,
  }: { bootMark: string; before: TalosObservation | undefined; system: SystemInformation | undefined },
  options: CallOptions,
): Promise<Pick<TalosObservation, 'hardware' | 'image' | 'unknown'>> {
  if (before?.hardware !== undefined && bootMark !== '' && before.bootMark === bootMark) {
    const { hardware, image, unknown = [] } = before;
    if (!unknown.some(({ mayPass }) => mayPass))
      return { hardware, ...(image === undefined ? {} : { image }), unknown };
  }
  return readHardware(client, system, options);
}

/** Like `readAll`, for a kind that every Talos version has. Throws `talos/not-supported` otherwise. */
async function readAllRequired<Spec extends z.ZodType>(
  client: TalosClient,
  kind: TypedKind<Spec>,
  options: CallOptions,
): Promise<readonly TypedResource<z.output<Spec>>[]> {
  const all = await readAll(client, kind, options);
  if (all === undefined) throw talosNotSupported({ at: client.at, call: 'List', reason: kind.type });
  return all;
}

/**
 * Lists all resources of a kind, or returns `undefined` if this Talos version lacks it. Throws `talos/garbled` if one
 * cannot be parsed, so that it does not look absent.
 */
async function readAll<Spec extends z.ZodType>(
  client: TalosClient,
  kind: TypedKind<Spec>,
  options: CallOptions,
): Promise<readonly TypedResource<z.output<Spec>>[] | undefined> {
  const listed = await listTyped(client, kind, options);
  if (listed.kind === 'not-supported') return undefined;
  const [unreadable] = listed.unreadable;
  if (unreadable === undefined) return listed.resources.filter(isPresent);
  throw talosInvalidResponse({ at: client.at, call: 'List', reason: `${kind.type} ${unreadable}` });
}

const noMac = parseMac('00:00:00:00:00:00');

/** Reads the physical MAC addresses, which identify the machine at the other end of this connection. */
export async function readMacs(
  client: Pick<TalosClient, 'cosiList'>,
  options: CallOptions,
): Promise<readonly string[]> {
  const links = (await listPresent(client, kinds.linkStatuses, options)) ?? [];
  return links.flatMap((link) => linkOf(link, links)).flatMap(({ mac, isPhysical }) => (isPhysical ? [mac] : []));
}

type LinkResource = TypedResource<z.output<typeof kinds.linkStatuses.spec>>;

/** A link is physical, as in Talos, if it is Ethernet and has no virtual kind. A bond has its MAC in `hardwareAddr`. */
function linkOf({ id, spec }: LinkResource, all: readonly LinkResource[]): Link[] {
  const mac = [spec.permanentAddr, spec.hardwareAddr]
    .map((address) => parseMac(address ?? ''))
    .find((address) => address !== undefined && address !== noMac);
  if (mac === undefined) return [];
  const { linkState, operationalState, speedMbit = 0, driver, busPath, vendor, product, mtu } = spec;
  const duplex = spec.duplex?.toLowerCase();
  const altNames = [...(spec.alias === undefined ? [] : [spec.alias]), ...spec.altNames];
  // The kernel reports an unknown speed as -1, which arrives as an unsigned 32-bit value.
  const hasSpeed = speedMbit > 0 && speedMbit < 0x7fffffff;
  return [
    {
      name: id,
      mac,
      isUp: linkState || operationalState === 'up',
      isPhysical: spec.type === 'ether' && spec.kind === '',
      ...(hasSpeed ? { speedMbit } : {}),
      // Without a speed, duplex is just Go's zero value, Half.
      ...(hasSpeed && (duplex === 'full' || duplex === 'half') ? { duplex } : {}),
      ...(driver === undefined ? {} : { driver }),
      ...(busPath === undefined ? {} : { busPath }),
      ...(vendor === undefined ? {} : { vendor }),
      ...(product === undefined ? {} : { product }),
      ...(mtu === 0 ? {} : { mtu }),
      ...(altNames.length === 0 ? {} : { altNames }),
      // Links that are not bonds also have the bond fields, but empty.
      ...(spec.kind === 'bond' && spec.bondMaster?.mode !== undefined
        ? { bond: { mode: spec.bondMaster.mode, ports: portsOf(spec.index, all) } }
        : {}),
    },
  ];
}

const portsOf = (bond: number, all: readonly LinkResource[]): readonly string[] =>
  all.flatMap(({ id, spec }) => (bond !== 0 && spec.masterIndex === bond ? [id] : [])).toSorted();

type DiskResource = TypedResource<z.output<typeof kinds.disks.spec>>;

/** Excludes optical drives, and loop, device mapper and RAM devices. */
const isDisk = ({ id, spec }: DiskResource): boolean => !spec.cdrom && !/^(loop|dm-|zram|ram|sr)\d/.test(id);

function diskOf({ id, spec }: DiskResource): Omit<Disk, 'signatures'> {
  const { dev_path: path = `/dev/${id}`, size, model, serial, wwid, transport, rotational, readonly } = spec;
  // A SATA disk has two links, `ata-1` and `ata-1.0`. Only the second is unique behind the port.
  const slot = spec.symlinks
    .flatMap((link) => /^\/dev\/disk\/by-path\/([\w:.-]{1,200})$/.exec(link)?.[1] ?? [])
    .toSorted()
    .at(-1);
  const members = /^md\d/.test(id) ? spec.secondary_disks : [];
  const arrayName = spec.symlinks.flatMap((link) => /\/md-name-(?:.*:)?(.+)$/.exec(link)?.[1] ?? [])[0] ?? '';
  return {
    ...(members.length > 0 && { array: { name: arrayName, members }, model: `RAID of ${members.join(', ')}` }),
    name: id,
    path,
    sizeBytes: BigInt(size),
    ...(model === undefined ? {} : { model }),
    ...(serial === undefined ? {} : { serial }),
    ...(wwid === undefined ? {} : { wwid }),
    ...(slot === undefined ? {} : { slot }),
    ...(transport === undefined ? {} : { transport }),
    rotational,
    readOnly: readonly,
  };
}
