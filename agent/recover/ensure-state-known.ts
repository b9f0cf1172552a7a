import { defineFault } from '../../core/fault.ts';
import { isNoResponse, isTimeout, type MachineFacts, nodeOf, responseOf } from '../status/cluster-facts.ts';
import { etcdMembership } from '../status/etcd-membership.ts';
import { manualRecovery } from './cases/manual-recovery.ts';
import type { RecoveryFacts } from './recovery-case.ts';
import { findUnprovenKinds } from './recovery-cases.ts';

const stateUnknown = defineFault<{ unknown: string; kind: string | undefined; repair: string | undefined }>(
  'agent/state-unknown',
  {
    kind: 'environment',
    exitCode: 6,
    title: ({ unknown }) => `Cannot tell whether anything needs recovery: ${unknown}`,
    state: ({ repair }) =>
      repair === undefined
        ? 'Nothing was changed: a timeout does not prove a failure.'
        : `This repair has finished: ${repair}.`,
    remedy: ({ kind }) =>
      `Run the same command again with a longer --timeout.${kind === undefined ? '' : ` If you have verified the failure yourself, add --case ${kind}.`}`,
  },
);

/** Whether the machine is expected to be down: it was removed, taken out of service or never installed. */
export const isKnownAbsent = (facts: RecoveryFacts, { name }: MachineFacts): boolean =>
  responseOf(facts.memory)?.installed.has(name) === false || nodeOf(facts, name)?.isOutOfService === true;

/** Summarizes the queries whose missing results may hide a recovery case. Returns `undefined` if there are none. */
export function describeUnknown(facts: RecoveryFacts): string | undefined {
  const { machines, kubernetes, storage, memory, unknown = [] } = facts;
  const { hasLeader, isListed } = etcdMembership(facts);
  const all = [
    ...(isTimeout(kubernetes) ? ['the Kubernetes API timed out'] : []),
    ...machines
      .filter((machine) => (isTimeout(machine.talos) || isTimeout(machine.etcd)) && !isKnownAbsent(facts, machine))
      .map(({ name, talos }) => `${isTimeout(talos) ? name : `etcd on ${name}`} timed out`),
    ...machines
      .filter(({ name, talos }) => !hasLeader && isNoResponse(talos) && facts.switches?.get(name) === 'unknown')
      .map(({ name }) => `the power control of ${name} did not respond`),
    ...(hasLeader && !isListed ? ['etcd did not list its members'] : []),
    ...(isTimeout(storage) ? ['LINSTOR timed out'] : []),
    ...(isNoResponse(memory) ? [memory.silence] : []),
    ...unknown,
  ];
  if (all.length === 0) return undefined;
  return [...all.slice(0, 5), ...(all.length > 5 ? [`and ${all.length - 5} more`] : [])].join('; ');
}

/** Prevents "nothing to recover" while a query has no result. Fault `agent/state-unknown`. */
export function ensureStateKnown(facts: RecoveryFacts, repair?: string): void {
  const unknown = describeUnknown(facts);
  if (unknown !== undefined) throw stateUnknown({ unknown, kind: findUnprovenKinds(facts)[0], repair });
}

/** Prevents "nothing to recover" while a machine that should be up is unreachable. Fault `agent/recovered-by-hand`. */
export function ensureMachinesReachable(facts: RecoveryFacts): void {
  const names = facts.machines
    .filter((machine) => isNoResponse(machine.talos) && !isKnownAbsent(facts, machine))
    .map(({ name }) => name);
  if (names.length === 0) return;
  throw manualRecovery({
    says: `Cannot reach ${names.join(', ')}, and Kubernetes does not confirm a failure`,
    remedy:
      'Kubernetes takes a minute to notice a dead node: run the same command again. If rackwright status shows the node as Ready, check the network path to its port 50000.',
  });
}
