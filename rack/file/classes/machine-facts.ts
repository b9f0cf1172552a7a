import type { Machine, TalosObservation } from '../../../core/machines/machine.ts';

/** Names and CEL types of the machine facts that a class selector can use. */
export const factSchema = {
  uuid: 'string',
  macs: 'list<string>',
  vendor: 'string',
  product: 'string',
  serial: 'string',
  memoryGB: 'double',
  cores: 'int',
  firmware: 'string',
  secureBoot: 'bool',
  disks: 'list<Disk>',
  links: 'list<Link>',
} as const;

export const diskSchema = {
  name: 'string',
  sizeGB: 'double',
  model: 'string',
  serial: 'string',
  wwid: 'string',
  transport: 'string',
  rotational: 'bool',
  signatures: 'list<string>',
} as const;

export const linkSchema = {
  name: 'string',
  mac: 'string',
  up: 'bool',
  driver: 'string',
  speedMbps: 'int',
} as const;

/** The CEL evaluator identifies the type of a list item by its class. */
export class DiskFacts {
  readonly [fact: string]: unknown;
}
export class LinkFacts {
  readonly [fact: string]: unknown;
}

type Facts<Schema> = Partial<Record<keyof Schema, unknown>>;

/**
 * Collects the facts of a machine that runs Talos. Unknown facts are omitted, so a selector that uses one evaluates to
 * unknown.
 */
export function selectorFactsOf({ macs, uuid }: Machine, talos: TalosObservation): Facts<typeof factSchema> {
  const { system, processors, memory, firmwareMode, secureBoot } = talos.hardware ?? {};
  const cores = processors?.map((processor) => processor.cores);
  return withoutUndefined<Facts<typeof factSchema>>({
    uuid,
    macs,
    vendor: system?.vendor,
    product: system?.product,
    serial: system?.serial,
    memoryGB: memory === undefined ? undefined : (memory.totalMiB * 1024 ** 2) / 1e9,
    cores: cores?.every((count) => count !== undefined)
      ? BigInt(cores.reduce((sum, count) => sum + count, 0))
      : undefined,
    firmware: firmwareMode,
    secureBoot,
    disks: talos.disks
      // A device without a transport is not a physical disk.
      .filter(({ transport }) => transport !== undefined && transport !== '')
      .map(({ name, sizeBytes, model, serial, wwid, transport, rotational, signatures, isUnprobed }) =>
        Object.assign(
          new DiskFacts(),
          withoutUndefined({
            name,
            sizeGB: Number(sizeBytes) / 1e9,
            // Attributes that Talos omits are empty strings, as in its own selectors. SATA disks report no serial.
            model: model ?? '',
            serial: serial ?? '',
            wwid: wwid ?? '',
            transport,
            rotational,
            signatures: isUnprobed === true ? undefined : signatures,
          }),
        ),
      ),
    links: talos.links
      .filter(({ isPhysical }) => isPhysical)
      .map(({ name, mac, isUp, driver, speedMbit }) =>
        Object.assign(
          new LinkFacts(),
          withoutUndefined({
            name,
            mac,
            up: isUp,
            driver,
            speedMbps: speedMbit === undefined ? undefined : BigInt(speedMbit),
          }),
        ),
      ),
  });
}

const withoutUndefined = <Values extends object>(values: Values): Values =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as Values;
