import type { EtcdRestore } from '../../rack/memory/etcd-restore.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import type { AddWish } from '../node/add/run-node-add.ts';
import type { Returned } from '../node/returned/find-returned.ts';
import type { RebootWish } from '../power/reboot/run-reboot.ts';
import type { ClusterFacts } from '../status/cluster-facts.ts';
import type { BadAccess } from './looking/look-at-access.ts';
import type { SwitchState } from './looking/look-at-switches.ts';
import type { VipFacts } from './looking/look-at-vip.ts';

/** What machines and Kubernetes say, and what is remembered. */
export interface RecoveryFacts extends Pick<ClusterFacts, 'machines' | 'kubernetes' | 'memory'> {
  readonly restore?: ReturnType<EtcdRestore['stage']>;
  /** Machines that were told to boot, and not given back yet. */
  readonly rebooting?: readonly string[];
  /** Machines whose install was begun, and not seen to end. */
  readonly installing?: readonly string[];
  readonly badAccess?: readonly BadAccess[];
  readonly returned?: readonly Returned[];
  /** By machine that is out of service: the volumes that have too few copies without it. */
  readonly shortages?: ReadonlyMap<string, readonly string[]>;
  /** By control plane that does not vote, as far as its switch answers. */
  readonly switches?: ReadonlyMap<string, SwitchState>;
  readonly vip?: VipFacts;
  /** By control plane: for how long its etcd has waited for its disk of late. */
  readonly slowSyncs?: ReadonlyMap<string, readonly string[]>;
}

/** That it is this case. */
export interface RecoveryFinding {
  /** In the rack file; absent when it is not one machine. */
  readonly machine?: string;
  /** What is the matter, and what it means for the cluster. */
  readonly says: string;
  /** What was seen of it, each in a sentence. */
  readonly evidence: readonly string[];
}

/** One row of the table: what it is known by, and what is done about it. */
export interface RecoveryCase {
  readonly kind: string;
  /** It makes living machines look dead: `--case` does not go past it to a restore. */
  readonly isMisleading?: boolean;
  readonly find: (facts: RecoveryFacts) => RecoveryFinding | undefined;
  /** Shows its plan, asks, and does it. */
  readonly recover: (
    rack: OpenRack,
    finding: RecoveryFinding,
    wish: AddWish & RebootWish,
    facts: RecoveryFacts,
  ) => Promise<RunOutcome>;
}
