import { createHash } from 'node:crypto';
import { defineFault } from '../../core/fault.ts';
import type { Memory } from '../../core/plan/step.ts';
import { plainInstaller } from '../../core/rack-spec/keys/installer-source.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { patchLayersOf } from '../../talos/index.ts';
import type { RackMemory } from './rack-memory.ts';

const settingsChanged = defineFault<{ changes: readonly string[] }>('installer/settings-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ changes }) => `The rack file has changed since the install started: ${changes.join('; ')}`,
  state: () => 'Nothing was started. Installed machines have the old settings, and the others would get the new ones.',
  remedy: () =>
    'Run rackwright diff to see the drift on each running machine and the command that applies it, or restore the old values.',
});

/** The cluster-wide and per-machine settings to record in the journal, keyed by path. */
export function settingsOf(spec: RackSpec): Memory {
  const { talos, kubernetes, network, cluster, registries, egress, machines } = spec;
  const { interface: _, trustedBecause: __, ...addresses } = network;
  // Always record the plain installer as the default, whichever one the Talos version uses: existing journals are
  // compared with this value.
  const installer = talos.schematic === undefined ? { installer: plainInstaller } : {};
  const shared = {
    talos: { ...installer, ...talos, schematic: schematicOf(talos) },
    kubernetes,
    network: addresses,
    cluster,
    airGap: { address: spec.airGap?.address, port: spec.airGap?.port },
  };
  const lines = Object.entries(shared).flatMap(([section, values]) =>
    Object.entries(values).map(([key, value]) => [`${section}.${key}`, textOf(value)] as const),
  );
  const own = machines.flatMap((machine) => {
    const { name, role, address, network, class: of, mac, isChosen } = machine;
    return [
      [`machines.${name}.role`, role] as const,
      [`machines.${name}.address`, address] as const,
      ...patchesOf(spec, machine),
      ...(network === undefined ? [] : [[`machines.${name}.network`, textOf(network)] as const]),
      ...Object.entries(newerKeysOf(machine)).flatMap(([key, value]) =>
        value === undefined ? [] : [[`machines.${name}.${key}`, textOf(value)] as const],
      ),
      // A machine selected by a class is not in the rack file, so its identity is recorded here.
      ...(isChosen === true ? [[`machines.${name}.chosen`, textOf({ class: of, mac })] as const] : []),
    ];
  });
  const mirrors = registries === undefined ? [] : [['registries', textOf(registries)] as const];
  const proxy = egress === undefined ? [] : [['egress', textOf(egress)] as const];
  return Object.fromEntries([...lines.filter(([, value]) => value !== 'undefined'), ...mirrors, ...proxy, ...own]);
}

/** Recorded only if set, because existing journals lack them. */
const newerKeysOf = ({ address6, domain, encryption, talos }: MachineSpec) => ({
  address6,
  domain,
  encryption,
  talos:
    talos && `${schematicOf(talos) ?? talos.installer ?? ''}${talos.secureBoot === true ? ' with Secure Boot' : ''}`,
});

/** Records only a digest of each patch layer, because a patch may contain a secret. */
function patchesOf(spec: RackSpec, machine: MachineSpec): (readonly [string, string])[] {
  return Object.entries(patchLayersOf(spec, machine)).map(([layer, patches]) => {
    const digest = digestOf(patches.map(({ text }) => text));
    const value = patches.length === 0 ? 'none' : `${patches.length} with digest ${digest}`;
    return [`machines.${machine.name}.patches.${layer}`, value];
  });
}

/** Free-form schematic keys. These too are recorded only as digests. */
const freeKeys: ReadonlySet<string> = new Set(['extraKernelArgs', 'meta', 'options']);

function schematicOf({ schematic }: Pick<RackSpec['talos'], 'schematic'>): string | undefined {
  if (schematic === undefined || typeof schematic === 'string') return schematic;
  return JSON.stringify(schematic, (key, value: unknown) =>
    freeKeys.has(key) && value !== undefined ? `digest ${digestOf(value)}` : value,
  );
}

const digestOf = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

/** String lists are comma-joined, for compatibility with existing journals. Other non-string values are JSON. */
function textOf(value: unknown): string {
  if (Array.isArray(value) && value.every((one) => typeof one === 'string')) return value.join();
  if (value === undefined) return 'undefined';
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** The settings after a command applied some of them: those come from the rack file, and the rest stay as recorded. */
export function settingsAfter(
  spec: RackSpec,
  { lastPlan }: Pick<RackMemory, 'lastPlan'>,
  isApplied: (path: string) => boolean,
): Memory {
  const now = settingsOf(spec);
  const before = lastPlan()?.settings ?? now;
  const isThere = (path: string) => spec.machines.some(({ name }) => name === machineOf(path)?.name);
  return Object.fromEntries(
    [...new Set([...Object.keys(before), ...Object.keys(now)])].flatMap((path) => {
      const value = isApplied(path) ? now[path] : before[path];
      return value === undefined || (machineOf(path) !== undefined && !isThere(path)) ? [] : [[path, value]];
    }),
  );
}

/** Splits a per-machine path into the machine name (`cp-1`) and key (`network`). */
export function machineOf(path: string): { readonly name: string; readonly key: string } | undefined {
  const [, name, key] = /^machines\.([^.]+)\.([^.]+)/.exec(path) ?? [];
  return name === undefined || key === undefined ? undefined : { name, key };
}

/** Whether a setting is immutable, so that a joining machine must have the cluster's value. */
export const isImmutableSetting = (path: string): boolean =>
  /^(network\.(vip|endpoint)|cluster\.(cni|kubeProxy|podSubnet6?|serviceSubnet6?|dnsDomain))$/.test(path);

/**
 * Rejects a rack file that contradicts the settings of a started or finished install, which would leave the machines
 * inconsistent. Machines whose install has not started may change. `isFixed` selects the paths to check. Fault:
 * `installer/settings-changed`.
 */
export function checkSettings(
  spec: RackSpec,
  memory: Pick<RackMemory, 'lastPlan' | 'installOf'>,
  isFixed: (path: string) => boolean = () => true,
): void {
  const before = memory.lastPlan()?.settings;
  if (before === undefined) return;
  const isInstallStarted = (name: string) => memory.installOf(name).wasStarted;
  const names = new Set(Object.keys(before).flatMap((path) => /^machines\.(.+)\.role$/.exec(path)?.[1] ?? []));
  const isAnyInstallStarted = [...names].some(isInstallStarted);
  const now = settingsOf(spec);
  const matters = (path: string) => {
    const of = machineOf(path);
    // Older journals have no patch digests.
    if (of?.key === 'patches' && !(path in before)) return false;
    return of === undefined ? isAnyInstallStarted : isInstallStarted(of.name);
  };
  const changes = [...new Set([...Object.keys(before), ...Object.keys(now)])]
    .filter((path) => matters(path) && isFixed(path) && before[path] !== now[path])
    .map((path) => `${path} changed from ${before[path] ?? 'unset'} to ${now[path] ?? 'unset'}`);
  if (changes.length > 0) throw settingsChanged({ changes });
}
