import { type ClusterPart, clusterParts, type StatusLine, severities } from '../../core/status-line.ts';
import { plural } from '../../core/values/plural.ts';
import { backupRules } from './backup-rules.ts';
import { type ClusterFacts, responseOf } from './cluster-facts.ts';
import { etcdMembership } from './etcd-membership.ts';
import { etcdRules } from './etcd-rules.ts';
import { kubernetesRules } from './kubernetes-rules.ts';
import { localStateRules } from './local-state-rules.ts';
import { machineRules } from './machine-rules.ts';
import type { NextCommands } from './next-commands.ts';
import type { StatusRule } from './status-rule.ts';
import { storageRules } from './storage-rules.ts';

/** All status rules. Problems of equal severity are reported in this order. */
const statusRules: readonly StatusRule[] = [
  ...etcdRules,
  ...machineRules,
  ...kubernetesRules,
  ...storageRules,
  ...backupRules,
  ...localStateRules,
];

/**
 * Evaluates the facts: returns each problem with a suggested next command, most severe first, followed by a summary of
 * each part.
 */
export function evaluateStatus(facts: ClusterFacts, next: NextCommands): readonly StatusLine[] {
  // During the first install the machines are still at other addresses, so being unreachable is not a problem.
  const isInstalling = responseOf(facts.memory)?.isInstalling === true;
  const problems = (isInstalling ? localStateRules : statusRules).flatMap(
    ({ kind, part, severity, find }): StatusLine[] =>
      // A quoted message may already end in a period.
      find(facts, next).map((problem) => ({
        severity,
        part,
        kind,
        ...problem,
        says: problem.says.replace(/\.\.$/, '.'),
      })),
  );
  const summaries = (isInstalling ? [] : clusterParts).flatMap((part): StatusLine[] => {
    const summary = summaryOf[part](facts);
    if (summary === undefined) return [];
    const { says, isComplete = true } = summary;
    const isHealthy = isComplete && !problems.some((line) => line.part === part && isProblem(line));
    return [{ severity: isHealthy ? 'ok' : 'notice', part, kind: 'summary', says }];
  });
  const rankOf = ({ severity }: StatusLine) => severities.indexOf(severity);
  return [...problems, ...summaries].toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** Whether the line needs action from the operator. */
export const isProblem = ({ severity }: StatusLine): boolean => severity === 'critical' || severity === 'warning';

interface Summary {
  readonly says: string;
  /** False if a count falls short, even though the cause is reported under another part. */
  readonly isComplete?: boolean;
}

const countOf = (healthy: number, all: number, what: string): Summary => ({
  says: `${healthy}/${all} ${what}.`,
  isComplete: healthy === all,
});

/** Summarizes the health of each part, shown even alongside its problems. Returns `undefined` if nothing is known. */
const summaryOf: Readonly<Record<ClusterPart, (facts: ClusterFacts) => Summary | undefined>> = {
  etcd(facts) {
    const { members, voting, majority, hasLeader } = etcdMembership(facts);
    if (!hasLeader) return undefined;
    const voters = members.filter(({ isLearner }) => !isLearner).length;
    return countOf(voting, voters, `members healthy, quorum ${majority}`);
  },
  machines({ machines, talosVersion }) {
    const healthy = machines.filter((machine) => {
      const talos = responseOf(machine.talos);
      return talos?.stage === 'running' && talos.isReady && talos.version === talosVersion;
    });
    return countOf(healthy.length, machines.length, `machines are ready and run Talos ${talosVersion}`);
  },
  kubernetes({ kubernetes }) {
    const nodes = responseOf(kubernetes)?.nodes;
    if (nodes === undefined) return undefined;
    return countOf(nodes.filter(({ problem }) => problem === undefined).length, nodes.length, 'nodes are Ready');
  },
  storage({ storage }) {
    const volumes = responseOf(storage)?.filter(({ kind }) => kind === 'volume');
    if (volumes === undefined) return undefined;
    if (volumes.length === 0) return { says: 'LINSTOR has no volumes.' };
    const count = (some: typeof volumes) => new Set(some.map(({ name }) => name)).size;
    return countOf(
      count(volumes.filter(({ troubles: problems }) => problems.length === 0)),
      count(volumes),
      'volumes are healthy',
    );
  },
  flux({ kubernetes }) {
    const flux = responseOf(kubernetes)?.flux;
    if (flux?.kind === 'applied') return { says: `Flux has applied ${flux.revision}.` };
    return flux?.kind === 'busy' ? { says: `Flux is reconciling: ${flux.reason}.` } : undefined;
  },
  certificates({ certificates: [first] }) {
    return first === undefined
      ? undefined
      : { says: `Next certificate expiry: ${plural(first.daysLeft, 'day')} (${first.name}).` };
  },
  backups({ backups }) {
    if (backups?.ageHours === undefined) return undefined;
    const { ageHours, drill } = backups;
    const tried =
      drill?.by === undefined ? 'a backup was last verified' : `a restore test with ${drill.by} last passed`;
    return {
      says: `The newest backup is ${plural(Math.round(ageHours), 'hour')} old${drill === undefined ? '' : `; ${tried} on ${drill.date}`}.`,
    };
  },
  journal({ memory }) {
    return responseOf(memory)?.unfinished.length === 0 ? { says: 'No unfinished steps.' } : undefined;
  },
};
