import type { ChangeEffect } from '../../../talos/index.ts';

/** The actions that resolve drift, least disruptive first. `unknown` means that the machine could not be queried. */
const driftActions = ['nothing', 'apply', 'reboot', 'upgrade', 'install', 'unknown'] as const;
export type DriftAction = (typeof driftActions)[number];

/** One difference between a machine and the rack file. Contains no secrets. */
export interface Difference {
  /**
   * What differs: the Talos version, the Kubernetes version, the machine config, or something that cannot change on a
   * running machine.
   */
  readonly part: 'talos' | 'kubernetes' | 'config' | 'machine';
  /** `Talos`, a Kubernetes component, or the document and path of a config value. */
  readonly what: string;
  /** The live value. Absent if it is unset. */
  readonly runs?: string;
  /** The desired value. Absent if it should be unset. */
  readonly wanted?: string;
  readonly takes: ChangeEffect['takes'] | 'upgrade';
  /** Why an apply is not enough. */
  readonly because?: string;
  /**
   * For config values: whether the rack file or the machine was changed. `unknown` if no last-applied config is
   * recorded.
   */
  readonly changedBy?: 'rack-file' | 'somebody' | 'unknown';
}

/** The drift of one machine. A stable format, printed by `rackwright diff -o json`. */
export interface MachineDifferences {
  readonly name: string;
  /** The action that resolves all differences. */
  readonly takes: DriftAction;
  readonly differences: readonly Difference[];
  /** Why the machine could not be queried. */
  readonly problem?: string;
}

/** Returns the most disruptive action needed, which also resolves the other differences. */
export const requiredAction = (differences: readonly Difference[]): DriftAction =>
  driftActions.findLast((closing) => differences.some(({ takes }) => takes === closing)) ?? 'nothing';
