import { z } from 'zod';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { KnownMachine } from '../../../core/machines/rack.ts';
import { parseMac } from '../../../core/values/mac-address.ts';

/** Which machine a line is about: a later line of the same one counts instead. */
export const keyOf = ({ macs, uuid = '' }: Pick<KnownMachine, 'macs' | 'uuid'>) => `${macs[0] ?? ''} ${uuid}`;

/**
 * Everywhere that somebody may answer in the name of a machine without keys. A run that forgot one of two rivals would take the other for
 * the machine.
 */
const keptAddresses = ({ addresses, lastReading }: KnownMachine): KnownMachine['addresses'] =>
  lastReading?.observation.mode === 'configured' ? undefined : addresses;

export function renderKnown(machine: KnownMachine): string {
  const { macs, uuid, address, boot, lastReading, firstSeen, lastSeen } = machine;
  const addresses = keptAddresses(machine);
  return JSON.stringify(
    { macs, uuid, address, addresses, boot, lastReading, firstSeen, lastSeen },
    (_, value: unknown) => (typeof value === 'bigint' ? value.toString() : value),
  );
}

const mac = z.string().transform((text, context) => {
  const parsed = parseMac(text);
  if (parsed === undefined) context.addIssue('is no MAC address');
  return parsed ?? z.NEVER;
});
/** Only what the rack and its readers rely on; the rest is taken as it was written. */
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

/** The machines of a file of such lines; a line that is spoilt is not there. */
export function readKnown(text: string): readonly KnownMachine[] {
  const machines = new Map<string, KnownMachine>();
  for (const line of text.split('\n')) {
    const said = parseLine(line);
    if (said === undefined) continue;
    if ('gone' in said) machines.delete(said.gone);
    else machines.set(keyOf(said), said);
  }
  return [...machines.values()];
}

/** Says that what earlier lines call so was a part of another machine. */
export const renderGone = (key: string): string => JSON.stringify({ gone: key });

const goneMachine = z.object({ gone: z.string() });

function parseLine(line: string): KnownMachine | z.infer<typeof goneMachine> | undefined {
  if (line === '') return undefined;
  try {
    const told: unknown = JSON.parse(line);
    const gone = goneMachine.safeParse(told);
    if (gone.success) return gone.data;
    const { lastReading, ...rest } = knownMachine.parse(told);
    const reading = lastReading && {
      at: lastReading.at,
      observation: lastReading.observation as unknown as TalosObservation,
    };
    return { ...rest, ...(reading === undefined ? {} : { lastReading: reading }) } as KnownMachine;
  } catch {
    return undefined;
  }
}
