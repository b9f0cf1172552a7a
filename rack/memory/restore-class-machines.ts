import { z } from 'zod';
import type { Memory } from '../../core/plan/step.ts';
import type { Files } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { resolveMachineClass } from '../../core/rack-spec/resolve-classes.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { selectorClasses } from '../file/classes/selector-classes.ts';
import type { RackFile } from '../file/parse-rack-file.ts';
import { lastPlan } from './approved-plans.ts';
import { foundSettings } from './found-cluster.ts';
import type { RackMemory } from './rack-memory.ts';
import { removedFinder } from './removed-machines.ts';

const chosen = z.object({ class: z.string(), mac: z.string() });

/**
 * Restores the machines that classes had selected when the last plan was approved, or the cluster was `found`.
 * The selection cannot be recomputed, because the facts behind it may have changed. Machines of a deleted class are dropped. A machine removed while
 * unreachable has given up its slot and is restored only `withRemoved`, to resume an interrupted removal.
 */
export function restoreClassMachines(
  spec: RackSpec,
  memory: Pick<RackMemory, 'lastPlan' | 'findRemoved'>,
  { withRemoved, found }: { readonly withRemoved: boolean; readonly found?: Memory | undefined },
): RackSpec {
  const settings = memory.lastPlan()?.settings ?? found;
  const recalled = Object.entries(settings ?? {}).flatMap(([path, value]): MachineSpec[] => {
    const name = /^machines\.(.+)\.chosen$/.exec(path)?.[1];
    const was = name === undefined ? undefined : chosen.safeParse(parseJson(value)).data;
    const mac = was === undefined ? undefined : parseMac(was.mac);
    const address = settings?.[`machines.${String(name)}.address`];
    const of = was === undefined ? undefined : spec.classes?.[was.class];
    if (name === undefined || was === undefined || mac === undefined || address === undefined) return [];
    if (of?.selector === undefined || spec.machines.some((machine) => machine.name === name)) return [];
    // Match by MAC address, because the name may have been reused.
    if (!withRemoved && memory.findRemoved([mac]) !== undefined) return [];
    return [{ ...resolveMachineClass({ name, class: was.class, mac, address }, of), isChosen: true }];
  });
  return recalled.length === 0 ? spec : { ...spec, machines: [...spec.machines, ...recalled] };
}

/** Returns the rack file as day-2 commands see it, including the class-selected machines recorded in the journal. */
export async function withClassMachines(
  rackFile: RackFile,
  stateDirectory: string,
  files: Pick<Files, 'readText'>,
): Promise<RackFile> {
  if (selectorClasses(rackFile.spec).length === 0) return rackFile;
  const { readJournal } = await import('../../core/journal/read-journal.ts');
  const { entries } = readJournal((await files.readText(`${stateDirectory}/journal.jsonl`)) ?? '');
  const memory = { lastPlan: () => lastPlan(entries), findRemoved: removedFinder({ entries }) };
  return {
    ...rackFile,
    spec: restoreClassMachines(rackFile.spec, memory, { withRemoved: false, found: foundSettings(entries) }),
  };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
