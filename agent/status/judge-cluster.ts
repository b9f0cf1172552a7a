import { type ClusterPart, clusterParts, type StatusLine, severities } from '../../core/status-line.ts';
import { backupTroubles } from './backup-troubles.ts';
import { type ClusterFacts, told } from './cluster-facts.ts';
import { etcdMembership } from './etcd-membership.ts';
import { etcdTroubles } from './etcd-troubles.ts';
import { kubernetesTroubles } from './kubernetes-troubles.ts';
import { machineTroubles } from './machine-troubles.ts';
import type { NextCommands } from './next-commands.ts';
import { storageTroubles } from './storage-troubles.ts';
import type { TroubleKind } from './trouble-kind.ts';
import { upkeepTroubles } from './upkeep-troubles.ts';

/** Every kind of trouble that is known. Among those of one severity the order here is that in which they are told. */
const troubleKinds: readonly TroubleKind[] = [
  ...etcdTroubles,
  ...machineTroubles,
  ...kubernetesTroubles,
  ...storageTroubles,
  ...backupTroubles,
  ...upkeepTroubles,
];

/** What the facts come to: each trouble with the command that goes on from there, the worst first, then a summary of each part. */
export function judgeCluster(facts: ClusterFacts, next: NextCommands): readonly StatusLine[] {
  // Machines that are not installed are at other addresses, and nothing that they do not say is a trouble.
  const isInstalling = told(facts.memory)?.isInstalling === true;
  const troubles = (isInstalling ? upkeepTroubles : troubleKinds).flatMap(
    ({ kind, part, severity, find }): StatusLine[] =>
      // What others say may end in a full stop of its own.
      find(facts, next).map(({ says, next: command }) => ({
        ...{ severity, part, kind },
        says: says.replace(/\.\.$/, '.'),
        next: command,
      })),
  );
  const summaries = (isInstalling ? [] : clusterParts).flatMap((part): StatusLine[] => {
    const says = summaryOf[part](facts);
    const isWell = !troubles.some((line) => line.part === part && isTrouble(line));
    return says === undefined ? [] : [{ severity: isWell ? 'ok' : 'notice', part, kind: 'summary', says }];
  });
  const rankOf = ({ severity }: StatusLine) => severities.indexOf(severity);
  return [...troubles, ...summaries].toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** Somebody has to do something about it. */
export const isTrouble = ({ severity }: StatusLine): boolean => severity === 'critical' || severity === 'warning';

/** How much of each part is well, also beside its troubles; nothing when nothing is known. */
const summaryOf: Readonly<Record<ClusterPart, (facts: ClusterFacts) => string | undefined>> = {
  etcd(facts) {
    const { members, voting, majority, hasLeader } = etcdMembership(facts);
    if (!hasLeader) return undefined;
    const voters = members.filter(({ isLearner }) => !isLearner).length;
    return `${voting} of ${voters} members vote; ${majority} are needed.`;
  },
  machines({ machines, talosVersion }) {
    const well = machines.filter((machine) => {
      const talos = told(machine.talos);
      return talos?.stage === 'running' && talos.isReady && talos.version === talosVersion;
    });
    return `${well.length} of ${machines.length} machines run Talos ${talosVersion} and are ready.`;
  },
  kubernetes({ kubernetes }) {
    const nodes = told(kubernetes)?.nodes;
    if (nodes === undefined) return undefined;
    return `${nodes.filter(({ problem }) => problem === undefined).length} of ${nodes.length} nodes are Ready.`;
  },
  storage({ storage }) {
    const volumes = told(storage)?.filter(({ kind }) => kind === 'volume');
    if (volumes === undefined) return undefined;
    const count = (some: typeof volumes) => new Set(some.map(({ name }) => name)).size;
    return `${count(volumes.filter(({ troubles }) => troubles.length === 0))} of ${count(volumes)} volumes are whole.`;
  },
  flux({ kubernetes }) {
    const flux = told(kubernetes)?.flux;
    if (flux?.kind === 'applied') return `Flux has applied ${flux.revision}.`;
    return flux?.kind === 'busy' ? `Flux is at work: ${flux.reason}.` : undefined;
  },
  certificates({ certificates: [first] }) {
    return first === undefined ? undefined : `The first certificate ends in ${first.daysLeft} days (${first.name}).`;
  },
  backups({ backups }) {
    if (backups?.ageHours === undefined) return undefined;
    const { ageHours, drill } = backups;
    const tried = drill?.by === undefined ? 'one was read whole' : `${drill.by} began with one`;
    return `The newest backup is ${Math.round(ageHours)} hours old${drill === undefined ? '' : `; ${tried} on ${drill.date}`}.`;
  },
  journal({ memory }) {
    return told(memory)?.unfinished.length === 0 ? 'No step is unfinished.' : undefined;
  },
};
