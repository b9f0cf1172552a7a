import type { ChangeEffect } from '../../../talos/index.ts';

/** What closes a difference, the least first. `unknown`: the machine could not be asked. */
const closings = ['nothing', 'apply', 'reboot', 'upgrade', 'install', 'unknown'] as const;
export type Closing = (typeof closings)[number];

/** One thing that a machine runs otherwise than the rack file wants; no secret is in it. */
export interface Difference {
  /** Who brings it: an upgrade of Talos or of Kubernetes, a change of settings, or nobody to a machine that runs. */
  readonly part: 'talos' | 'kubernetes' | 'config' | 'machine';
  /** `Talos`, a part of Kubernetes, or document and path of a value of the config. */
  readonly what: string;
  /** Absent where there is nothing. */
  readonly runs?: string;
  /** Absent where there is to be nothing. */
  readonly wanted?: string;
  readonly takes: ChangeEffect['takes'] | 'upgrade';
  /** Why it takes more than an apply. */
  readonly because?: string;
  /** Of settings: the rack file says something new, or somebody has changed it on the machine; `unknown` when nothing is remembered. */
  readonly changedBy?: 'rack-file' | 'somebody' | 'unknown';
}

/** One machine of the rack file: a stable shape, which `rackwright diff -o json` prints. */
export interface MachineDifferences {
  readonly name: string;
  /** What closes all of them. */
  readonly takes: Closing;
  readonly differences: readonly Difference[];
  /** Why it could not be asked. */
  readonly problem?: string;
}

/** What closes all of these: whatever takes the most brings the others along. */
export const closingOf = (differences: readonly Difference[]): Closing =>
  closings.findLast((closing) => differences.some(({ takes }) => takes === closing)) ?? 'nothing';
