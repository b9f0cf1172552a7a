import type { SourceLocation } from '../../core/fault.ts';
import { renderPath } from '../../core/rack-spec/check-rack-spec.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { resolveMachineClass } from '../../core/rack-spec/resolve-classes.ts';
import { checkPatches, contractOf, type PatchReport, type RefusedPatch } from '../../talos/index.ts';
import { maintenanceProblems } from './check-maintenance-configs.ts';
import { type PatchText, placeInPatch } from './patch-text.ts';
import { withPlatformPatches } from './platform/platform-patches.ts';
import { platformConflicts } from './platform-conflicts.ts';

interface Problem {
  readonly place: SourceLocation;
  readonly message: string;
}

interface PatchFindings {
  readonly problems: readonly Problem[];
  readonly warnings: readonly string[];
  /** The Kubernetes networks of the patched control planes. */
  readonly subnets: PatchReport['subnets'] | undefined;
}

/**
 * Validates the patches and maintenance configs of a rack file for each machine that they apply to, and reports each
 * problem once. `sources` is keyed by the patch's path in the rack file, and `place` resolves a path to its location.
 */
export function validatePatches(
  spec: RackSpec,
  sources: ReadonlyMap<string, PatchText>,
  place: (path: readonly PropertyKey[]) => SourceLocation,
): PatchFindings {
  const placeIn = (path: readonly PropertyKey[], within: Pick<RefusedPatch, 'path' | 'line'>): SourceLocation => {
    const source = sources.get(renderPath(path));
    return source === undefined ? place(path) : placeInPatch(within, source);
  };
  const whole = withPlatformPatches(spec);
  const generated = (whole.patches?.all?.length ?? 0) - (spec.patches?.all?.length ?? 0);
  const reports = representativeMachines(spec).map((one) => ({ ...one, ...checkPatches(whole, one.machine) }));
  const problems = reports.flatMap(({ machine, index, refused }) =>
    refused.map((one) => ({ place: placeIn(pathOf(one, machine, index, generated), one), message: one.message })),
  );
  // A rejected patch leaves no config to check for conflicts.
  const conflicts =
    problems.length > 0
      ? []
      : platformConflicts(
          spec,
          reports.map(({ components }) => components),
        );
  return {
    problems: [
      ...new Map(problems.map((one) => [JSON.stringify(one), one])).values(),
      ...conflicts.map((message) => ({ place: place(['platform']), message })),
      ...maintenanceProblems(spec, place, (path, line) => placeIn(path, { path: '', line })),
    ],
    warnings: spec.configBase === 'minimal' ? describedKeyWarnings(spec, reports) : warningsOf(spec, reports),
    subnets: reports.find(({ machine }) => machine.role === 'controlplane')?.subnets,
  };
}

function warningsOf(
  { talos, cluster }: RackSpec,
  reports: readonly (PatchReport & { machine: MachineSpec })[],
): string[] {
  const older = reports.find(({ form }) => form !== contractOf(talos.version));
  const lacksProxy = ({ machine, components }: (typeof reports)[number]) =>
    machine.role === 'controlplane' && components.expectsProxy && !components.hasProxy;
  return [
    ...(older === undefined
      ? []
      : [
          `the patches of ${older.machine.name} need the config layout of Talos ${older.form}: upgraded machines have it and new ones get it, but they cannot be applied to a machine that was installed with a newer layout`,
        ]),
    ...(cluster.kubeProxy === undefined && cluster.cni === 'none' && reports.some(lacksProxy)
      ? [
          'a patch configures kube-proxy or a custom CNI, but kube-proxy is off with cluster.cni: none; set cluster.kubeProxy to true or false',
        ]
      : []),
  ];
}

/** With a minimal base these keys only describe what the patches set, so editing them alone changes nothing. */
function describedKeyWarnings(
  { cluster }: RackSpec,
  reports: readonly (PatchReport & { machine: MachineSpec })[],
): string[] {
  const all = reports.filter(({ machine }) => machine.role === 'controlplane').map(({ components }) => components);
  const agreements = {
    cni: all.some(({ hasFlannel }) => hasFlannel === (cluster.cni === 'flannel')),
    kubeProxy: all.some(({ hasProxy }) => hasProxy === (cluster.kubeProxy ?? hasProxy)),
    scheduleOnControlPlanes: all.some(({ isSchedulable }) => isSchedulable === cluster.scheduleOnControlPlanes),
  };
  return Object.entries(agreements).flatMap(([key, agrees]) =>
    agrees ? [] : `cluster.${key} differs from the patches, which decide with configBase: minimal; change both`,
  );
}

/** Picks representative machines: the others differ from one of them only in values that no patch can depend on. */
function representativeMachines(spec: RackSpec): { machine: MachineSpec; index: number }[] {
  const seen = new Map<string, number>();
  const named = spec.machines.flatMap((machine, index) => {
    const { role, class: of, network: { vlans, links, bonds, ...network } = {}, encryption } = machine;
    const kind = JSON.stringify([role, of, network, [vlans, links, bonds].map((list) => list?.length), encryption]);
    if ((machine.patches ?? []).length > 0) return [{ machine, index }];
    // Two of a kind, because a shared patch that repeats one machine's name or address contradicts the next one's.
    seen.set(kind, (seen.get(kind) ?? 0) + 1);
    return (seen.get(kind) ?? 0) > 2 ? [] : [{ machine, index }];
  });
  const chosen = Object.entries(spec.classes ?? {}).flatMap(([name, of]) => {
    if (of.selector === undefined) return [];
    const address = (of.addresses ?? spec.network.subnet).split(/[-/]/)[0]?.trim() ?? '';
    return [{ machine: resolveMachineClass({ name: `${name}-1`, class: name, address }, of), index: -1 }];
  });
  return [...named, ...chosen];
}

/** The first `generated` patches for all machines come from the platform. */
function pathOf(
  { layer, index }: RefusedPatch,
  machine: MachineSpec,
  machineIndex: number,
  generated: number,
): PropertyKey[] {
  switch (layer) {
    case 'all':
      return index < generated ? ['platform'] : ['patches', 'all', index - generated];
    case 'role':
      return ['patches', machine.role, index];
    case 'class':
      return ['classes', String(machine.class), 'patches', index];
    case 'machine':
      return ['machines', machineIndex, 'patches', index];
  }
}
