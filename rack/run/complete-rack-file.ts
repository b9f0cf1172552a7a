import { defineFault } from '../../core/fault.ts';
import { Journal } from '../../core/journal/journal.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, millis, minutes, renderDuration, seconds } from '../../core/values/millis.ts';
import { plural } from '../../core/values/plural.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { accessFilesOf } from '../access/access-files.ts';
import { selectorClasses } from '../file/classes/selector-classes.ts';
import type { RackFile } from '../file/parse-rack-file.ts';
import { selectClassMachines } from '../machines/matching/select-class-machines.ts';
import { foundSettings } from '../memory/found-cluster.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import { restoreClassMachines } from '../memory/restore-class-machines.ts';
import { clusterSecrets } from '../memory/secrets/cluster-secrets.ts';
import { mergeSharedEntries } from '../shared/shared-journal.ts';
import { sharedKube } from '../shared/shared-kube.ts';
import { stateStore } from '../shared/state-store.ts';
import { openRack, type RackOptions, type RackPorts } from './open-rack.ts';

const classUnfilled = defineFault<{ name: string; why: string }>('installer/class-unfilled', {
  kind: 'environment',
  exitCode: 6,
  title: ({ name, why }) => `Class ${name} is not filled: ${why}`,
  state: () => 'Nothing was written to any machine.',
  remedy: () =>
    'Power on its machines, or change its selector, count or settleMinutes. Then run the same command again, with a longer --wait if machines are still booting.',
});

const pollEvery: Millis = seconds(2);
/**
 * Machines that are powered on together appear within this time of each other: the firmware of a large server takes 5
 * to 10 minutes.
 */
const defaultSettleMinutes = 10;

/**
 * Adds the machines that classes select to the rack file: first those of an approved plan, then newly discovered ones,
 * once no new machine has appeared for the settle time. Waits up to `timeout`. Without a timeout it does not wait, and
 * includes machines that were removed while unreachable. Returns `interrupted` on an interrupt. Faults:
 * `installer/class-unfilled` and those of `openRack`.
 */
export async function completeRackFile(
  options: RackOptions,
  ports: RackPorts,
  timeout?: Millis,
): Promise<RackFile | 'interrupted'> {
  const { rackFile, stateDirectory, emit, pause } = options;
  const { clock, files } = ports;
  if (selectorClasses(rackFile.spec).length === 0) return rackFile;
  const path = `${stateDirectory}/journal.jsonl`;
  const journal = await Journal.open(path, { files, clock, readOnly: true, writer: options.writer });
  // The selection may have been made on another computer.
  const secrets = clusterSecrets({ ...options, ...ports, path: `${stateDirectory}/secrets.age` });
  const accessFiles = accessFilesOf(rackFile.spec, options.directory);
  const store = stateStore(sharedKube({ spec: rackFile.spec, secrets, accessFiles }, ports));
  await mergeSharedEntries(journal, store);
  const recalled = restoreClassMachines(rackFile.spec, rackMemory(journal), {
    withRemoved: timeout === undefined,
    found: foundSettings(journal.entries),
  });
  const isFull = selectorClasses(recalled).every(({ open }) => open <= 0);
  if (isFull || timeout === undefined) return { ...rackFile, spec: recalled };

  const open = await openRack({ ...options, rackFile: { ...rackFile, spec: recalled } }, ports);
  const leave = await open.serve();
  const lastEmitted = new Map<string, string>();
  const deadline = clock.monotonic() + scaleTimeout(timeout);
  const settles = selectorClasses(recalled).map(({ of, open: wants }) =>
    wants > 0 ? (of.settleMinutes ?? defaultSettleMinutes) : 0,
  );
  const settleSpan = minutes(Math.max(...settles));
  let last: { readonly machines: string; readonly since: number } | undefined;
  try {
    for (;;) {
      if (pause.aborted) return 'interrupted';
      const rack = open.watch.rack();
      const { spec, waiting } = selectClassMachines(recalled, rack, clock.now().getTime());
      const [first] = waiting;
      const now = clock.monotonic();
      // Any new machine restarts the settle time, even if it matches no class or is not inspected yet: the rack is
      // still booting.
      const signs = [...rack.machines.values()].filter(({ boot, talos }) => boot !== undefined || talos !== undefined);
      const machines = JSON.stringify([spec.machines, signs.map(({ id }) => id).toSorted()]);
      if (first !== undefined) last = undefined;
      else if (last?.machines !== machines) last = { machines, since: now };
      else if (now - last.since >= settleSpan) return { ...rackFile, spec };
      const settling = new Map(
        first === undefined
          ? chosenIn(spec, recalled).map(([name, count]) => [
              name,
              `${plural(count, 'machine matches', 'machines match')}; selecting once no new machine has appeared for ${renderDuration(settleSpan)}`,
            ])
          : [],
      );
      for (const [name, reason] of [...waiting, ...settling]) {
        if (lastEmitted.get(name) === reason) continue;
        lastEmitted.set(name, reason);
        emit({ type: 'step.waiting', step: `choose/${name}`, title: `Select machines for class ${name}`, reason });
      }
      const left = deadline - clock.monotonic();
      const [unfilled] = [...waiting, ...settling];
      if (left <= 0 && unfilled !== undefined) throw classUnfilled({ name: unfilled[0], why: unfilled[1] });
      await clock.sleep(millis(Math.max(0, Math.min(left, pollEvery))), pause);
    }
  } finally {
    await leave();
    await open.close();
  }
}

/** The number of machines that each class would get now. */
function chosenIn(spec: RackSpec, before: RackSpec): readonly (readonly [string, number])[] {
  const fresh = spec.machines.slice(before.machines.length);
  return selectorClasses(before).flatMap(({ name, open }) =>
    open > 0 ? [[name, fresh.filter((one) => one.class === name).length] as const] : [],
  );
}
