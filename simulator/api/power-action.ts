import type { BootEnd, Stage } from '../node/talos-host.ts';

/** Something that takes a configured node down, as it was asked for over its API. */
export interface PowerAction {
  readonly sequence: 'reboot' | 'shutdown' | 'reset' | 'upgrade';
  /** Marks its events. */
  readonly actorId: string;
  readonly stage: Stage;
  /** While services still run, until the machine loses its power. If it fails the sequence has failed, and the node reboots as it is. */
  readonly prepare?: (power: AbortSignal) => unknown;
  /** When nothing runs any more. */
  readonly finish?: () => void;
  readonly end: BootEnd;
}
