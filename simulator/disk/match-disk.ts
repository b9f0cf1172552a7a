import { evaluate } from '@marcbachmann/cel-js';
import type { DiskScenario } from '../scenario.ts';

/** The install disk in a machine config. `diskSelector` takes precedence over `disk`. */
export type InstallDiskSpec =
  | { readonly kind: 'path'; readonly path: string }
  | { readonly kind: 'selector'; readonly terms: Readonly<Record<string, string>> }
  /** A CEL expression over `disk` (Talos 1.14). */
  | { readonly kind: 'expression'; readonly expression: string };

const globFields = ['model', 'serial', 'modalias', 'uuid', 'wwid', 'busPath'] as const;
const types = ['nvme', 'sd', 'hdd', 'ssd'];

/** Metal mode requires `disk` or `diskSelector`. Selector keys that Talos does not support are rejected. */
export function parseInstallDisk(install: {
  readonly disk?: string | undefined;
  readonly diskSelector?: Readonly<Record<string, string>> | undefined;
}): InstallDiskSpec | { readonly problem: string } {
  const { disk, diskSelector } = install;
  if (diskSelector === undefined) {
    if (disk === undefined || disk === '') return { problem: 'an install disk is required' };
    return { kind: 'path', path: disk };
  }
  for (const [field, value] of Object.entries(diskSelector)) {
    if (![...globFields, 'size', 'type'].includes(field))
      return { problem: `disk selector: ${field} is not supported` };
    if (field === 'size' && parseSize(value) === undefined) return { problem: `disk selector: bad size ${value}` };
    if (field === 'type' && !types.includes(value)) return { problem: `disk selector: unknown type ${value}` };
  }
  return { kind: 'selector', terms: diskSelector };
}

/**
 * The first matching disk, as Talos selects it. Disks without a transport (loop, device mapper) never match a selector.
 */
export function matchDisk<Disk extends { readonly hardware: DiskScenario; readonly symlinks?: readonly string[] }>(
  spec: InstallDiskSpec,
  disks: readonly Disk[],
): Disk | undefined {
  if (spec.kind === 'path')
    return disks.find(({ hardware, symlinks }) => hardware.path === spec.path || symlinks?.includes(spec.path));
  if (spec.kind === 'expression') {
    return disks.find(
      ({ hardware, symlinks = [] }) =>
        evaluate(spec.expression, { disk: { ...celDisk(hardware), symlinks }, system_disk: false }) === true,
    );
  }
  return disks.find(
    ({ hardware }) =>
      hardware.transport !== '' &&
      Object.entries(spec.terms).every(([field, term]) => matchesTerm(hardware, field, term)),
  );
}

const celDisk = (disk: DiskScenario) => ({
  ...{ dev_path: disk.path, model: disk.model, serial: disk.serial ?? '', wwid: disk.wwid ?? '' },
  ...{ transport: disk.transport, rotational: disk.rotational, size: disk.sizeBytes, readonly: false, cdrom: false },
});

function matchesTerm(disk: DiskScenario, field: string, term: string): boolean {
  switch (field) {
    case 'model':
    case 'serial':
    case 'wwid':
      return glob(term).test(disk[field] ?? '');
    case 'size': {
      const size = parseSize(term);
      return size?.(disk.sizeBytes) ?? false;
    }
    case 'type':
      if (term === 'nvme') return disk.transport === 'nvme';
      if (term === 'sd') return disk.transport === 'mmc';
      return disk.rotational === (term === 'hdd');
    default:
      return false;
  }
}

function glob(pattern: string): RegExp {
  const source = pattern
    .replaceAll(/[.+^${}()|[\]\\]/g, '\\$&')
    .replaceAll('*', '.*')
    .replaceAll('?', '.');
  return new RegExp(`^${source}$`);
}

const units: Readonly<Record<string, number>> = {
  '': 1,
  MB: 1e6,
  GB: 1e9,
  TB: 1e12,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  TiB: 2 ** 40,
};

/** Parses a size condition such as `>= 100GB` into a predicate. */
function parseSize(text: string): ((sizeBytes: bigint) => boolean) | undefined {
  const [, operator = '==', number, unit = ''] = /^\s*(<=|>=|<|>|==)?\s*(\d+)\s*([A-Za-z]*)\s*$/.exec(text) ?? [];
  const factor = units[unit];
  if (number === undefined || factor === undefined) return undefined;
  const bound = BigInt(number) * BigInt(factor);
  switch (operator) {
    case '<=':
      return (size) => size <= bound;
    case '>=':
      return (size) => size >= bound;
    case '<':
      return (size) => size < bound;
    case '>':
      return (size) => size > bound;
    default:
      return (size) => size === bound;
  }
}
