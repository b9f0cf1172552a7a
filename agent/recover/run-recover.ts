import type { ExitCode } from '../../core/fault.ts';
import { gateIdOf } from '../../core/plan/gate-names.ts';
import { catalog } from '../../installer/preflight/catalog.ts';
import { isImmutableSetting } from '../../rack/memory/check-settings.ts';
import type { OpenRack, RackPorts } from '../../rack/run/open-rack.ts';
import { type RackJob, runOnRack } from '../../rack/run/run-on-rack.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import { type NodeAddOptions, nodeAddSteps } from '../node/add/run-node-add.ts';
import { removeDeadDeps } from '../node/remove-dead/remove-dead-deps.ts';
import { removeDeadPlan } from '../node/remove-dead/remove-dead-plan.ts';
import type { RebootPolicy } from '../power/reboot/run-reboot.ts';
import { rebootPlan } from '../power/reboot/run-reboot.ts';
import { isNoResponse } from '../status/cluster-facts.ts';
import { workerDead } from './cases/worker-dead.ts';
import { ensureEtcdHealthy } from './ensure-etcd-healthy.ts';
import { ensureKubernetes } from './ensure-kubernetes.ts';
import { describeUnknown, ensureMachinesReachable, ensureStateKnown, isKnownAbsent } from './ensure-state-known.ts';
import { readRecoveryFacts } from './inspect/read-recovery-facts.ts';
import type { RecoveryFacts } from './recovery-case.ts';
import { findCases } from './recovery-cases.ts';
import { restoreSteps } from './restore/propose-restore.ts';

export interface RecoverOptions extends NodeAddOptions, RebootPolicy {
  /** Repair only this case. Defaults to the most severe one. */
  readonly kind?: string | undefined;
}

/**
 * Diagnoses the cluster, reports the matching cases with their evidence, and repairs the most severe one after its plan
 * is approved. Never throws.
 */
export const runRecover = (options: RecoverOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack({ ...options, ...splitOverrides(options.overrides) }, ports, recover);

/** Splits `--override` values into preflight check overrides and gate overrides. */
function splitOverrides(typed: readonly string[]): Pick<RecoverOptions, 'overrides' | 'gateOverrides'> {
  const gateOverrides = new Map<string, string>();
  const overrides: string[] = [];
  for (const text of typed) {
    const [, id, reason] = /^([^@=]+)=\s*(\S[^]*)$/.exec(text) ?? [];
    if (id === undefined || reason === undefined || catalog.has(id)) overrides.push(text);
    else gateOverrides.set(gateIdOf(id), reason);
  }
  return { overrides, gateOverrides };
}

function recover(options: RecoverOptions): RackJob {
  return {
    isFixed: isImmutableSetting,
    steps: async (rack) => [
      // The gates of an install cannot be overridden.
      ...nodeAddSteps(rack).map((step) => ({ ...step, gates: [] })),
      ...restoreSteps(rack),
      ...controlPlanesOf(options).flatMap((entry) => [
        ...rebootPlan(rack, entry),
        ...removeDeadPlan(removeDeadDeps(rack, entry, { isKubeReachable: false })),
      ]),
    ],
    async work(rack) {
      const first = await readRecoveryFacts(rack);
      // DHCP requests reveal the address of a machine that has lost its config.
      if (!options.readOnly && first.machines.some(({ talos }) => isNoResponse(talos))) await rack.bootServer.listen();
      const outcome = await repairMostSevere(rack, options, first);
      if (outcome.kind !== 'failed' || !outcome.faults.some(({ code }) => code === 'installer/not-silent'))
        return outcome;
      // While a machine is checked for unreachability, it may turn up at another address without its config.
      const facts = await readRecoveryFacts(rack);
      return findCases(facts, options.kind)[0]?.row.kind === 'config-lost'
        ? repairMostSevere(rack, options, facts)
        : outcome;
    },
  };
}

const controlPlanesOf = ({ rackFile }: RecoverOptions) =>
  rackFile.spec.machines.filter(({ role }) => role === 'controlplane');

async function repairMostSevere(rack: OpenRack, options: RecoverOptions, facts: RecoveryFacts): Promise<RunOutcome> {
  const { kind, stop, emit, resumeCommand } = options;
  const [first, ...others] = findCases(facts, kind);
  if (first === undefined) {
    ensureStateKnown(facts);
    if (kind === undefined) {
      ensureEtcdHealthy(facts);
      await ensureKubernetes(rack.cluster, controlPlanesOf(options), stop);
    }
    if (kind === undefined || kind === workerDead.kind) ensureMachinesReachable(facts);
    const absent = facts.machines.filter((one) => isNoResponse(one.talos) && isKnownAbsent(facts, one));
    if (absent.length > 0)
      emit({
        type: 'plan.doubted',
        reason: `Out of service or not installed: ${absent.map(({ name }) => name).join(', ')}.`,
      });
    const what = kind === undefined ? 'nothing to recover' : `case ${kind} was not detected`;
    return { kind: 'done', what, next: 'rackwright status' };
  }
  const { row, finding } = first;
  const { isUnproven: _, ...reported } = finding;
  emit({ type: 'trouble.found', kind: row.kind, ...reported });
  const unknown = describeUnknown(facts);
  if (unknown !== undefined) emit({ type: 'plan.doubted', reason: `The diagnosis is incomplete: ${unknown}.` });
  for (const other of others)
    emit({ type: 'plan.doubted', reason: `Also detected (--case ${other.row.kind}): ${other.finding.says}.` });
  const outcome = await row.recover(rack, finding, options, facts);
  // Exit code 0 needs every part known, so the cluster is read again if something timed out before the repair.
  if (outcome.kind === 'done' && others.length === 0 && unknown !== undefined)
    ensureStateKnown(await readRecoveryFacts(rack), outcome.what);
  if (outcome.kind !== 'done' || outcome.next !== undefined || others.length === 0) return outcome;
  return { ...outcome, what: `${outcome.what}; there may be more to recover`, next: resumeCommand };
}
