import { z } from 'zod';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { KnownMachine } from '../../../core/machines/rack.ts';
import { parseMac } from '../../../core/values/mac-address.ts';

/** Identifies the machine of an inventory line. A later line with the same key replaces an earlier one. */
export const keyOf = ({ macs, uuid = '' }: Pick<KnownMachine, 'macs' | 'uuid'>) => `${macs[0] ?? ''} ${uuid}`;

/**
 * Retains all addresses of an unconfigured machine. A run that lost one of two rival responders would trust the other.
 */
const storedAddresses = ({ addresses, lastReading }: KnownMachine): KnownMachine['addresses'] =>
  lastReading?.observation.mode === 'configured' ? undefined : addresses;

export function renderInventoryLine(machine: KnownMachine): string {
  const { macs, uuid, address, boot, lastReading, firstSeen, lastSeen } = machine;
  const addresses = storedAddresses(machine);
  return JSON.stringify(
    { macs, uuid, address, addresses, boot, lastReading, firstSeen, lastSeen },
    (_, value: unknown) => (typeof value === 'bigint' ? value.toString() : value),
  );
}

const mac = z.string().transform((text, context) => {
  const parsed = parseMac(text);
  if (parsed === undefined) context.addIssue('is not a MAC address');
  return parsed ?? z.NEVER;
});
/** Validates only the fields that readers rely on; the rest pass through. */
const observation = z.looseObject({
  address: z.string(),
  mode: z.enum(['maintenance', 'configured']),
  stage: z.string(),
  version: z.string(),
  bootMark: z.string(),
  unmetConditions: z.array(z.string()),
  links: z.array(z.looseObject({ name: z.string(), mac, isPhysical: z.boolean() })),
  addresses: z.array(z.looseObject({ link: z.string(), cidr: z.string() })),
  disks: z.array(
    z.looseObject({
      name: z.string(),
      path: z.string(),
      sizeBytes: z.string().regex(/^\d+$/).transform(BigInt),
      signatures: z.array(z.string()),
    }),
  ),
});
const knownMachine = z.object({
  macs: z.array(mac).min(1),
  uuid: z.string().optional(),
  address: z.string().optional(),
  addresses: z.array(z.object({ address: z.string(), at: z.number() })).optional(),
  boot: z.object({ firmware: z.string(), offered: z.string().optional() }).optional(),
  lastReading: z.object({ at: z.number(), observation }).optional(),
  firstSeen: z.number(),
  lastSeen: z.number(),
});

/** Parses an inventory file, skipping corrupt lines. */
export function parseInventory(text: string): readonly KnownMachine[] {
  const machines = new Map<string, KnownMachine>();
  for (const line of text.split('\n')) {
    const parsedLine = parseLine(line);
    if (parsedLine === undefined) continue;
    if ('gone' in parsedLine) machines.delete(parsedLine.gone);
    else machines.set(keyOf(parsedLine), parsedLine);
  }
  return [...machines.values()];
}

/** A tombstone for a key whose machine was evicted or merged into another. */
export const renderTombstone = (key: string): string => JSON.stringify({ gone: key });

const tombstone = z.object({ gone: z.string() });

function parseLine(line: string): KnownMachine | z.infer<typeof tombstone> | undefined {
  if (line === '') return undefined;
  try {
    const json: unknown = JSON.parse(line);
    const gone = tombstone.safeParse(json);
    if (gone.success) return gone.data;
    const { lastReading, ...rest } = knownMachine.parse(json);
    const reading = lastReading && {
      at: lastReading.at,
      observation: lastReading.observation as unknown as TalosObservation,
    };
    return { ...rest, ...(reading === undefined ? {} : { lastReading: reading }) } as KnownMachine;
  } catch {
    return undefined;
  }
}
