import { isNoResponse, isRackUnreachable, responseOf } from './cluster-facts.ts';
import { etcdMembership } from './etcd-membership.ts';
import type { StatusRule } from './status-rule.ts';

/** Status rules for machines, based on Talos and the journal. */
export const machineRules: readonly StatusRule[] = [
  {
    kind: 'rack-silent',
    part: 'machines',
    severity: 'critical',
    find: ({ machines }, { rackwright }) =>
      isRackUnreachable(machines)
        ? [
            {
              says: `All ${machines.length} machines are unreachable: they are powered off, or this computer cannot reach their network.`,
              next: rackwright('doctor boot'),
            },
          ]
        : [],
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
            says: `The removed ${name} (${macs.join(' ')}) is running from its old disk at ${address}.`,
            next: rackwright('recover'),
          })),
      ),
  },
  {
    kind: 'machine-silent',
    part: 'machines',
    severity: 'warning',
    find(facts, { rackwright }) {
      if (isRackUnreachable(facts.machines)) return [];
      const { hasLeader } = etcdMembership(facts);
      const { installed } = responseOf(facts.memory) ?? {};
      return facts.machines.flatMap(({ name, talos }) => {
        if (!isNoResponse(talos) || installed?.has(name) === false) return [];
        const says = `${name} is unreachable: ${talos.silence}.`;
        const look = rackwright(`describe machine ${name}`);
        const node = responseOf(facts.kubernetes)?.nodes.find((one) => one.name === name);
        if (node !== undefined && node.problem === undefined) {
          return [{ says: `${says} Its kubelet reported to Kubernetes within the last minute.`, next: look }];
        }
        // No machine can be removed without quorum.
        if (talos.isExplained || !hasLeader) return [{ says, next: look }];
        const next = rackwright(`reset ${name}`, '--dead --dry-run');
        return [{ says: `${says} Power it on, or remove it if it is permanently lost.`, next }];
      });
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
          says: `${name} was installed, but is in maintenance mode without a machine config.`,
          next: rackwright(`reset ${name}`, '--dry-run'),
        })),
  },
  {
    kind: 'machine-frozen',
    part: 'machines',
    severity: 'warning',
    find: ({ memory }, { rackwright }) =>
      [...(responseOf(memory)?.frozen ?? [])].map(([name, reason]) => ({
        says: `${name} is frozen and will not be network-booted: ${reason}.`,
        next: rackwright(`node release ${name}`, '--reason "WHAT WAS FIXED"'),
      })),
  },
  {
    kind: 'machine-not-ready',
    part: 'machines',
    severity: 'warning',
    find: ({ machines, kubernetes }, { talosctl }) =>
      machines.flatMap(({ name, address, talos }) => {
        if (isNoResponse(talos) || talos.stage === 'maintenance' || (talos.stage === 'running' && talos.isReady))
          return [];
        // The Kubernetes rules report node readiness in more detail.
        const isReportedByKubernetes = (condition: string) =>
          condition.startsWith('nodeReady') && !isNoResponse(kubernetes);
        const unmet = talos.unmetConditions.filter((condition) => !isReportedByKubernetes(condition));
        if (talos.stage === 'running' && talos.unmetConditions.length > 0 && unmet.length === 0) return [];
        const why = unmet.length === 0 ? '' : `: ${unmet.join('; ')}`;
        return [{ says: `${name} is ${talos.stage} and not ready${why}.`, next: talosctl(address, 'services') }];
      }),
  },
  {
    kind: 'machine-other-version',
    part: 'machines',
    severity: 'warning',
    find: ({ machines, talosVersion }, { rackwright }) =>
      machines.flatMap(({ name, talos }) => {
        if (isNoResponse(talos) || talos.stage === 'maintenance' || talos.version === talosVersion) return [];
        const says = `${name} runs Talos ${talos.version}, but the rack file specifies ${talosVersion}.`;
        return [{ says, next: rackwright('upgrade', '--dry-run') }];
      }),
  },
  {
    kind: 'machine-removed',
    part: 'machines',
    severity: 'notice',
    find: ({ memory }, { rackwright }) =>
      (responseOf(memory)?.removed ?? []).map(({ name, macs, at, isReplaced }) => ({
        says: `The ${name} removed on ${at.slice(0, 10)} (${macs.join(' ')}) will not be network-booted until its disk is wiped and it is released.`,
        next: rackwright(`node release ${name}`, `${isReplaced ? `--mac ${macs[0] ?? ''} ` : ''}--reason "DISK WIPED"`),
      })),
  },
];
