import type { Journal } from '../../core/journal/journal.ts';
import { forgetSteps } from './forget-steps.ts';

/** The step that bootstraps etcd from a backup. */
export const restoreStepId = 'restore-etcd';
/** The step that wipes the old etcd data on a control plane. */
export const wipeEtcdStepId = (name: string) => `empty-etcd/${name}`;
/** The step that clears the API caches on a worker. */
export const restartClientsStepId = (name: string) => `restart-clients/${name}`;

/** The last step of a restore. */
export const releaseStepId = 'release-controllers';

/** The journalled progress of a restore, which destroys the etcd data that would otherwise show it. */
export interface EtcdRestore {
  /**
   * - `bootstrap-requested`: a machine was requested to bootstrap from the backup, so any etcd data on control planes is new.
   * - `etcd-running`: the restored etcd was seen running, and the controllers are not released yet.
   * Before these stages, a restore starts from scratch and needs a new confirmation.
   */
  readonly stage: () => 'bootstrap-requested' | 'etcd-running' | undefined;
  /** In the stage `bootstrap-requested`: the machine that bootstraps from the backup. */
  readonly startedOn: () => string | undefined;
  /** Resets the recorded progress, so that a new restore can start. */
  readonly begin: (reason: string) => Promise<void>;
}

export function etcdRestore(journal: Pick<Journal, 'entries' | 'pastOf' | 'append'>): EtcdRestore {
  return {
    stage() {
      const { uncertain, confirmed } = journal.pastOf(restoreStepId);
      if (uncertain) return 'bootstrap-requested';
      return confirmed && !journal.pastOf(releaseStepId).confirmed ? 'etcd-running' : undefined;
    },
    startedOn() {
      const { uncertain, memory } = journal.pastOf(restoreStepId);
      return uncertain ? memory?.['machine'] : undefined;
    },
    begin(reason) {
      const prefixes = [wipeEtcdStepId(''), restartClientsStepId('')];
      const perMachine = journal.entries.flatMap(({ record }) =>
        record.type === 'step.confirmed' && prefixes.some((one) => record.step.startsWith(one)) ? [record.step] : [],
      );
      return forgetSteps(journal, [restoreStepId, releaseStepId, ...perMachine], reason);
    },
  };
}
