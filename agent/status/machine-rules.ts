import {
  activeRunOf,
  type ClusterFacts,
  isKubeletAlive,
  isNoResponse,
  isRackUnreachable,
  isTimeout,
  type NoResponse,
  nodeOf,
  responseOf,
} from './cluster-facts.ts';
import { describeUnreachableRack } from './describe-unreachable-rack.ts';
import { etcdMembership } from './etcd-membership.ts';
import { type NextCommands, retryWithLongerTimeout } from './next-commands.ts';
import { aboutMachine, type StatusProblem, type StatusRule } from './status-rule.ts';

/** Status rules for machines, based on Talos and the journal. */
export const machineRules: readonly StatusRule[] = [
  {
    kind: 'rack-silent',
    part: 'machines',
    severity: 'critical',
    find(facts, next) {
      if (!isRackUnreachable(facts.machines)) return [];
      const isTimedOut = facts.machines.some(({ talos }) => isTimeout(talos));
      return [
        {
          severity: isNoResponse(facts.kubernetes) && etcdMembership(facts).isQuorumRuledOut ? 'critical' : 'warning',
          isUnknown: true,
          says: `${describeUnreachableRack(facts)}.`,
          next: isTimedOut ? retryWithLongerTimeout(next) : next.rackwright('doctor boot'),
        },
      ];
    },
  },
  {
    kind: 'removed-returned',
    part: 'machines',
    severity: 'critical',
    find: ({ machines, memory }, { rackwright }) =>
      machines.flatMap(({ address, macs = [] }) =>
        (responseOf(memory)?.removed ?? [])
          .filter((one) => one.macs.some((mac) => macs.includes(mac)))
          .map(({ name }) => ({
            ...aboutMachine(name),
            says: `The removed ${name} (${macs.join(' ')}) is running from its old disk at ${address}.`,
            next: rackwright('recover'),
          })),
      ),
  },
  {
    kind: 'machine-silent',
    part: 'machines',
    severity: 'warning',
    find(facts, next) {
      if (isRackUnreachable(facts.machines)) return [];
      const { installed } = responseOf(facts.memory) ?? {};
      return facts.machines.flatMap(({ name, talos }) =>
        isNoResponse(talos) && installed?.has(name) !== false
          ? [{ ...aboutMachine(name), isUnknown: true as const, ...explainUnreachable(name, talos, facts, next) }]
          : [],
      );
    },
  },
  {
    kind: 'machine-not-installed',
    part: 'machines',
    severity: 'warning',
    find: ({ machines, memory }, { rackwright }) =>
      machines
        .filter(({ name, talos }) => {
          const isAway = isNoResponse(talos) || talos.stage === 'maintenance';
          return isAway && responseOf(memory)?.installed.has(name) === false;
        })
        .map(({ name }) => ({
          ...aboutMachine(name),
          says: `${name} is in the rack file, but not installed.`,
          next: rackwright('node add', '--dry-run'),
        })),
  },
  {
    kind: 'machine-lost-config',
    part: 'machines',
    severity: 'warning',
    find: ({ machines, memory }, { rackwright }) =>
      machines
        .filter(({ name, talos }) => {
          return responseOf(talos)?.stage === 'maintenance' && responseOf(memory)?.installed.has(name) !== false;
        })
        .map(({ name }) => ({
          ...aboutMachine(name),
          says: `${name} was installed, but is in maintenance mode without a machine config.`,
          next: rackwright('recover', '--dry-run'),
        })),
  },
  {
    kind: 'machine-frozen',
    part: 'machines',
    severity: 'warning',
    find: ({ memory }, { rackwright }) =>
      [...(responseOf(memory)?.frozen ?? [])].map(([name, reason]) => ({
        ...aboutMachine(name),
        says: `${name} is frozen and will not be network-booted: ${reason}.`,
        next: rackwright(`node release ${name}`, '--reason "WHAT WAS FIXED"'),
      })),
  },
  {
    kind: 'machine-not-ready',
    part: 'machines',
    severity: 'warning',
    find: (facts, { talosctl }) =>
      facts.machines.flatMap(({ name, address, talos }) => {
        if (isNoResponse(talos) || talos.stage === 'maintenance' || (talos.stage === 'running' && talos.isReady))
          return [];
        // The Kubernetes rules report a NotReady or missing node in more detail.
        const isReportedByKubernetes = (condition: string) => {
          if (!condition.startsWith('nodeReady') || isNoResponse(facts.kubernetes)) return false;
          const node = nodeOf(facts, name);
          return node === undefined || node.problem !== undefined;
        };
        const unmet = talos.unmetConditions.filter((condition) => !isReportedByKubernetes(condition));
        if (talos.stage === 'running' && talos.unmetConditions.length > 0 && unmet.length === 0) return [];
        const why = unmet.length === 0 ? '' : `: ${unmet.join('; ')}`;
        return [
          {
            ...aboutMachine(name),
            says: `${name} is ${talos.stage} and not ready${why}.`,
            next: talosctl(address, 'services'),
          },
        ];
      }),
  },
  {
    kind: 'machine-other-version',
    part: 'machines',
    severity: 'warning',
    find: ({ machines, talosVersion }, { rackwright }) =>
      machines.flatMap(({ name, talos }) => {
        if (isNoResponse(talos) || talos.stage === 'maintenance' || talos.version === talosVersion) return [];
        const message = `${name} runs Talos ${talos.version}, but the rack file specifies ${talosVersion}.`;
        return [{ ...aboutMachine(name), says: message, next: rackwright('upgrade', '--dry-run') }];
      }),
  },
  {
    kind: 'machine-removed',
    part: 'machines',
    severity: 'notice',
    find: ({ memory }, { rackwright }) =>
      (responseOf(memory)?.removed ?? []).map(({ name, macs, at, isReplaced }) => ({
        subject: `${name} ${at}`,
        machines: [name],
        says: `The ${name} removed on ${at.slice(0, 10)} (${macs.join(' ')}) will not be network-booted until its disk is wiped and it is released.`,
        next: rackwright(`node release ${name}`, `${isReplaced ? `--mac ${macs[0] ?? ''} ` : ''}--reason "DISK WIPED"`),
      })),
  },
];

/** Suggests nothing irreversible: `recover` diagnoses first, and starts with what can be undone. */
function explainUnreachable(name: string, talos: NoResponse, facts: ClusterFacts, next: NextCommands): StatusProblem {
  const message = `${name} is unreachable: ${talos.silence}.`;
  const run = activeRunOf(facts);
  if (run !== undefined) return { says: `${message} An operation (${run}) is in progress and may be rebooting it.` };
  const inspect = isTimeout(talos) ? retryWithLongerTimeout(next) : next.rackwright(`describe machine ${name}`);
  const node = nodeOf(facts, name);
  if (node !== undefined && isKubeletAlive(node))
    return { says: `${message} Its kubelet reported to Kubernetes within the last minute.`, next: inspect };
  if (talos.isExplained || (isTimeout(talos) && node === undefined)) return { says: message, next: inspect };
  return {
    says: `${message} Power it on, or recover the cluster without it.`,
    next: next.rackwright('recover', '--dry-run'),
  };
}
