import type { Journal } from '../../core/journal/journal.ts';
import { forgetSteps } from './forget-steps.ts';

/** The step that begins etcd anew from a backup. */
export const restoreStepId = 'restore-etcd';
/** The step in which a control plane gives up what it has of the old etcd. */
export const emptyStepId = (name: string) => `empty-etcd/${name}`;

/** The last step of a restore. */
export const releaseStepId = 'release-controllers';

/** What is remembered of a restore, which takes away the data that would tell of it. */
export interface EtcdRestore {
  /**
   * `told`: a machine was told to begin with the backup, and whatever data control planes have from then on are new. `lives`: etcd was seen
   * to live of it, and the controllers were not released yet. Before that a restore is only begun again, and asked for again.
   */
  readonly stage: () => 'told' | 'lives' | undefined;
  /** The machine that was told to begin with the backup, in the stage `told`. */
  readonly begunOn: () => string | undefined;
  /** Another one may begin, as if there had been none. */
  readonly begin: (reason: string) => Promise<void>;
}

export function etcdRestore(journal: Pick<Journal, 'entries' | 'pastOf' | 'append'>): EtcdRestore {
  return {
    stage() {
      const { uncertain, confirmed } = journal.pastOf(restoreStepId);
      if (uncertain) return 'told';
      return confirmed && !journal.pastOf(releaseStepId).confirmed ? 'lives' : undefined;
    },
    begunOn() {
      const { uncertain, memory } = journal.pastOf(restoreStepId);
      return uncertain ? memory?.['machine'] : undefined;
    },
    begin(reason) {
      const emptied = journal.entries.flatMap(({ record }) =>
        record.type === 'step.confirmed' && record.step.startsWith(emptyStepId('')) ? [record.step] : [],
      );
      return forgetSteps(journal, [restoreStepId, releaseStepId, ...emptied], reason);
    },
  };
}
