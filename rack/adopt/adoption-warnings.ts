import { Fault } from '../../core/fault.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { repositoryOf } from '../../talos/adopt/index.ts';
import { runsTarget, upgradeTarget } from '../machines/upgrade-target.ts';
import type { LiveMachine } from './survey.ts';
import type { ClusterSurvey } from './survey-cluster.ts';

export interface AdoptionWarning {
  readonly kind:
    | 'unread'
    | 'skipped'
    | 'kubernetes-unreachable'
    | 'node-manager'
    | 'even-control-planes'
    | keyof typeof rules;
  readonly machines: readonly string[];
  readonly message: string;
}

interface Rule {
  readonly applies: (machine: LiveMachine, spec: RackSpec) => boolean;
  readonly message: string;
}

const rules = {
  'mixed-versions': {
    applies: ({ name, observation, facts }, spec) =>
      !runsTarget(
        observation,
        upgradeTarget(
          spec,
          spec.machines.find((one) => one.name === name),
        ),
      ) || Object.values(facts.images).some((image) => !image.includes(`:${spec.kubernetes.version}`)),
    message:
      'behind the newest Talos or Kubernetes version in the cluster, which the rack file has; rackwright upgrade brings them up to it',
  },
  'pinned-image': {
    applies: ({ facts }) => Object.values(facts.images).some((image) => repositoryOf(image) === undefined),
    message:
      'a Kubernetes image has a digest or a special tag, so it is pinned in a patch and does not follow kubernetes.version',
  },
  'unknown-extensions': {
    applies: ({ observation: { image } }) => image?.schematic === undefined && (image?.extensions.length ?? 0) > 0,
    message: 'the image has extensions but no schematic; check that talos.installer has them before an upgrade',
  },
  'node-name': {
    applies: ({ name, nodeName }) => name !== nodeName,
    message: 'the Kubernetes node has another name than the machine, so commands that drain it refuse to run',
  },
  'api-port': {
    applies: ({ facts }) => facts.apiPort !== '6443',
    message: 'the API server is not on port 6443, where health checks expect it',
  },
  'accepted-cas': {
    applies: ({ facts }) => facts.hasAcceptedCas,
    message: 'a further CA is trusted and is kept in a patch; if a rotation is in progress, finish it and adopt again',
  },
} satisfies Record<string, Rule>;

/** Lists what the operator should know about an adopted cluster. */
export function adoptionWarnings(
  { machines, unread, skipped, kubernetes }: ClusterSurvey,
  spec: RackSpec,
  nodeManagers: readonly string[],
): AdoptionWarning[] {
  const general = (kind: AdoptionWarning['kind'], message: string): AdoptionWarning => ({
    kind,
    machines: [],
    message,
  });
  const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane').length;
  return [
    ...unread.map(
      ({ name, reason }): AdoptionWarning => ({
        kind: 'unread',
        machines: [name],
        message: `not read, so its disk and its own settings are missing: ${reason}`,
      }),
    ),
    ...skipped.map((reason) => general('skipped', `not in the rack file: ${reason}`)),
    ...(kubernetes instanceof Fault
      ? [
          general(
            'kubernetes-unreachable',
            `machines may be missing (name them with --nodes), because Kubernetes could not be read: ${kubernetes.message}`,
          ),
        ]
      : []),
    ...nodeManagers.map((manager) =>
      general(
        'node-manager',
        `${manager} also manages these nodes; stop it before Rackwright changes them, or each may undo the other's work`,
      ),
    ),
    ...(controlPlanes % 2 === 0
      ? [
          general(
            'even-control-planes',
            `${controlPlanes} control planes tolerate no more failures than ${controlPlanes - 1}`,
          ),
        ]
      : []),
    ...Object.entries(rules).flatMap(([kind, { applies, message }]: [string, Rule]) => {
      const names = machines.filter((machine) => applies(machine, spec)).map(({ name }) => name);
      return names.length === 0 ? [] : { kind: kind as keyof typeof rules, machines: names, message };
    }),
  ];
}

/** Whether a part of the cluster could not be read. */
export const isIncomplete = (warnings: readonly AdoptionWarning[]): boolean =>
  warnings.some(({ kind }) => kind === 'unread' || kind === 'skipped' || kind === 'kubernetes-unreachable');
