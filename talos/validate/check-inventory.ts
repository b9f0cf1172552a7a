import type { Disk, TalosObservation } from '../../core/machines/machine.ts';
import { isFilledValue } from '../diff/filled-values.ts';
import { type ConfigDocument, type ConfigProblem, nodeAt, textOf } from '../document/config-document.ts';
import { parseInstallDiskExpression } from '../document/install-disk-selector.ts';
import type { TalosContract } from '../document/talos-contract.ts';
import { type ConfigReader, readerOf } from './config-reader.ts';

/** Finds references to links that the machine lacks. */
export function findMissingLinks(
  documents: readonly ConfigDocument[],
  minor: TalosContract,
  machine: TalosObservation,
): ConfigProblem[] {
  const problems: ConfigProblem[] = [];
  const options = { needsInstall: false, madeLinks: createdLinksOf(documents) };
  for (const document of documents)
    checkInventory(readerOf(document, minor, problems), document.kind, machine, options);
  return problems;
}

/** Rejects references to disks and links that the machine lacks, and ambiguous disk selectors. */
export function checkInventory(
  document: ConfigReader,
  kind: string,
  machine: TalosObservation,
  { needsInstall, madeLinks }: { readonly needsInstall: boolean; readonly madeLinks: readonly string[] },
): void {
  const check = (path: string) => {
    const paths = path.endsWith('[]') ? document.below(path.slice(0, -2)).map((item) => item.path) : [path];
    for (const at of paths) checkLink(document, at, machine, madeLinks);
  };
  if (kind === '') {
    if (needsInstall) checkInstallDisk(document, machine.disks);
    for (const { path } of document.below('machine.network.interfaces')) {
      if (!legacyVirtualLinkSections.some((maker) => document.has(`${path}.${maker}`))) check(`${path}.interface`);
      for (const maker of legacyVirtualLinkSections) check(`${path}.${maker}.interfaces[]`);
    }
  } else if (kind === 'UnattendedInstallConfig') {
    if (needsInstall) checkInstallExpression(document, machine.disks);
  } else {
    for (const path of linkReferences[kind] ?? []) check(path);
  }
}

/** Sections that make an interface in the main document a virtual link. */
const legacyVirtualLinkSections = ['bond', 'bridge', 'dummy', 'wireguard'];

/** Fields that refer to an existing link, by kind. The name of a link that the document creates is not a reference. */
const linkReferences: Readonly<Record<string, readonly string[]>> = {
  LinkConfig: ['name'],
  EthernetConfig: ['name'],
  BondConfig: ['links[]'],
  BridgeConfig: ['links[]'],
  VRFConfig: ['links[]'],
  VLANConfig: ['parent'],
  DHCPv4Config: ['name'],
  DHCPv6Config: ['name'],
  Layer2VIPConfig: ['link'],
};

const virtualLinkKinds = [
  'BondConfig',
  'BridgeConfig',
  'DummyLinkConfig',
  'VLANConfig',
  'VRFConfig',
  'VethConfig',
  'WireguardConfig',
];

/** Lists the links and aliases that these documents create. `%d` in a name stands for a number. */
export const createdLinksOf = (documents: readonly ConfigDocument[]): string[] =>
  documents.flatMap(({ kind, name, root }) => {
    if (kind === 'VethConfig') return [name, textOf(nodeAt(root, 'peer', 'name'))];
    return virtualLinkKinds.includes(kind) || kind === 'LinkAliasConfig' ? [name] : [];
  });

function checkLink(
  document: ConfigReader,
  path: string,
  { links }: TalosObservation,
  madeLinks: readonly string[],
): void {
  const name = document.text(path);
  if (madeLinks.some((made) => made === name || made === name.replace(/\d+$/, '%d'))) return;
  // A name that does not look like a physical link may be created by something else.
  if (!/^(en|eth)[a-z0-9]+$/.test(name)) return;
  if (links.some((link) => link.name === name || link.altNames?.includes(name))) return;
  const there = links.filter(({ isPhysical }) => isPhysical).map((link) => link.name);
  document.refuse(
    path,
    `${isFilledValue(name) ? 'the link is' : `link ${name}`} not found on this machine; available: ${there.join(', ') || 'none'}`,
  );
}

function checkInstallDisk(main: ConfigReader, disks: readonly Disk[]): void {
  const selector = 'machine.install.diskSelector';
  const conditions = main.below(selector).filter(({ path }) => main.text(path) !== '');
  if (conditions.length > 0) {
    const matches = disks.filter((disk) =>
      conditions.every(({ key, path }) => meetsCondition(disk, key, main.text(path))),
    );
    requireSingleMatch(main, selector, matches, disks);
    return;
  }
  const path = main.text('machine.install.disk');
  // Symlinks under /dev/disk are created on the machine and are not part of the observation.
  if (path === '' || path.startsWith('/dev/disk/')) return;
  const disk = disks.find((one) => one.path === path);
  if (disk === undefined)
    main.refuse('machine.install.disk', `is not a disk of this machine; available: ${listOf(disks)}`);
  else if (disk.readOnly) main.refuse('machine.install.disk', `${disk.name} is read-only`);
}

/** Checks only generated expressions. Custom ones are left to Talos. */
function checkInstallExpression(document: ConfigReader, disks: readonly Disk[]): void {
  const path = 'provisioning.diskSelector.match';
  const named = parseInstallDiskExpression(document.text(path));
  if (named === undefined) return;
  const { serial, wwid } = named;
  const matches = disks.filter(
    (disk) =>
      Boolean(disk.transport) &&
      (serial === undefined || disk.serial === serial) &&
      (wwid === undefined || disk.wwid === wwid),
  );
  requireSingleMatch(document, path, matches, disks);
}

function requireSingleMatch(
  reader: ConfigReader,
  path: string,
  matches: readonly Disk[],
  disks: readonly Disk[],
): void {
  const [one, ...others] = matches;
  if (one === undefined) reader.refuse(path, `matches no disk of this machine; available: ${listOf(disks)}`);
  else if (others.length > 0)
    reader.refuse(path, `matches several disks (${listOf(matches)}); Talos would use the first that it finds`);
  else if (one.readOnly) reader.refuse(path, `matches ${one.name}, which is read-only`);
}

const listOf = (disks: readonly Disk[]): string => disks.map(({ name }) => name).join(', ') || 'none';

/**
 * Whether a disk meets one selector condition. Unobserved attributes match. Talos never selects a disk without a
 * transport.
 */
function meetsCondition(disk: Disk, key: string, wanted: string): boolean {
  if (!disk.transport) return false;
  switch (key) {
    case 'serial':
      return matches(wanted, disk.serial ?? '');
    case 'wwid':
      return matches(wanted, disk.wwid ?? '');
    case 'model':
      return matches(wanted, disk.model ?? '');
    case 'type':
      return isOfType(disk, wanted);
    case 'size':
      return meetsSizeCondition(disk.sizeBytes, wanted);
    default:
      return true;
  }
}

/** Any non-rotational disk counts as an SSD. */
function isOfType({ transport, rotational }: Disk, type: string): boolean {
  if (type === 'nvme') return transport === 'nvme';
  if (type === 'sd') return transport === 'mmc';
  return type === 'hdd' ? rotational : !rotational;
}

/** `*` matches any text. */
const matches = (pattern: string, text: string): boolean => {
  const parts = pattern.split('*').map((part) => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}$`, 's').test(text);
};

const units: Readonly<Record<string, number>> = { '': 0, b: 0, k: 1, m: 2, g: 3, t: 4, p: 5 };

function meetsSizeCondition(bytes: bigint, condition: string): boolean {
  const [, operator = '', number = '', unit = '', binary = ''] =
    /^\s*(>=|<=|>|<|==)?\s*([\d.]+)\s*([bkmgtp]?)(i?)b?\s*$/i.exec(condition) ?? [];
  const wanted = Number(number) * (binary === '' ? 1000 : 1024) ** (units[unit.toLowerCase()] ?? 0);
  const size = Number(bytes);
  if (operator === '>=') return size >= wanted;
  if (operator === '<=') return size <= wanted;
  if (operator === '>') return size > wanted;
  if (operator === '<') return size < wanted;
  return size === wanted;
}
