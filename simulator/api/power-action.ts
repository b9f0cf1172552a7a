import type { BootEnd, Stage } from '../node/talos-host.ts';

/** An API request that takes a configured node down. */
export interface PowerAction {
  readonly sequence: 'reboot' | 'shutdown' | 'reset' | 'upgrade';
  /** Actor ID of the action's events. */
  readonly actorId: string;
  readonly stage: Stage;
  /**
   * Runs while services are still up; `power` aborts on power loss. If it throws, the sequence fails and the node
   * reboots unchanged.
   */
  readonly prepare?: (power: AbortSignal) => unknown;
  /** Runs after all services have stopped. */
  readonly finish?: () => void;
  readonly end: BootEnd;
}
