import { defineFault } from '../../core/fault.ts';
import { accessExpired } from './cases/access-expired.ts';
import { certificateRejected } from './cases/certificate-rejected.ts';
import { clockWrong } from './cases/clock-wrong.ts';
import { configLost, halfInstalled } from './cases/config-lost.ts';
import { controlPlaneDead } from './cases/control-plane-dead.ts';
import { controlPlaneMissing } from './cases/control-plane-missing.ts';
import { controlPlanesOff } from './cases/etcd/control-planes-off.ts';
import { etcdCorrupt } from './cases/etcd/etcd-corrupt.ts';
import { etcdCutOff } from './cases/etcd/etcd-cut-off.ts';
import { etcdFull } from './cases/etcd/etcd-full.ts';
import { etcdLeft, rebootUnfinished } from './cases/etcd/etcd-left.ts';
import { etcdMemberStuck } from './cases/etcd/etcd-member-stuck.ts';
import { etcdSlow } from './cases/etcd/etcd-slow.ts';
import { quorumLost, restoreUnfinished } from './cases/etcd/quorum-lost.ts';
import { rackUnreachable } from './cases/manual-recovery.ts';
import { removedReturned } from './cases/removed-returned.ts';
import { vipDoubled, vipLost } from './cases/vip.ts';
import { machineBack, workerAway, workerDead } from './cases/worker-dead.ts';
import type { RecoveryCase, RecoveryFacts, RecoveryFinding } from './recovery-case.ts';

/** All recovery cases, most severe first. One run repairs only the first that matches. */
const recoveryCases: readonly RecoveryCase[] = [
  rackUnreachable,
  removedReturned,
  // Bring back machines that are alive but blocked before trying anything destructive.
  certificateRejected('controlplane'),
  accessExpired,
  clockWrong('controlplane'),
  controlPlanesOff,
  quorumLost,
  restoreUnfinished,
  etcdCorrupt,
  etcdFull,
  rebootUnfinished,
  controlPlaneDead,
  configLost('controlplane'),
  etcdCutOff,
  etcdMemberStuck,
  controlPlaneMissing,
  etcdLeft,
  vipDoubled,
  vipLost,
  certificateRejected('worker'),
  workerDead,
  machineBack,
  clockWrong('worker'),
  configLost('worker'),
  halfInstalled,
  workerAway,
  etcdSlow,
];

export const recoveryKinds: readonly string[] = [...new Set(recoveryCases.map(({ kind }) => kind))];

const noSuchCase = defineFault<{ kind: string }>('agent/no-such-case', {
  kind: 'operator',
  exitCode: 4,
  title: ({ kind }) => `--case ${kind}: unknown recovery case`,
  state: () => 'Nothing was changed.',
  remedy: () => `Use one of: ${recoveryKinds.join(', ')}.`,
});

/** Returns the cases that match only if the timeouts are failures. */
export const findUnprovenKinds = (facts: RecoveryFacts): readonly string[] =>
  recoveryCases.filter((row) => row.find(facts)?.isUnproven === true).map(({ kind }) => kind);

/**
 * Returns the matching cases in repair order, limited to `kind` if it is given. An unproven case matches only by name.
 * Fault `agent/no-such-case`.
 */
export function findCases(
  facts: RecoveryFacts,
  kind?: string,
): readonly { readonly row: RecoveryCase; readonly finding: RecoveryFinding }[] {
  if (kind !== undefined && !recoveryKinds.includes(kind)) throw noSuchCase({ kind });
  const takesPriority = (row: RecoveryCase) =>
    row === removedReturned || (kind === quorumLost.kind && row.isMisleading === true);
  const found = recoveryCases
    .filter((row) => kind === undefined || row.kind === kind || takesPriority(row))
    .flatMap((row) => {
      const finding = row.find(facts);
      return finding === undefined || (finding.isUnproven === true && row.kind !== kind) ? [] : [{ row, finding }];
    });
  // The command that started a restore also resumes it, although quorum is back by then.
  return found.length === 0 && kind === quorumLost.kind ? findCases(facts, restoreUnfinished.kind) : found;
}
