import type { BootTimelines } from '../../core/boots/boot-timeline.ts';
import type { MachineReport } from '../../core/machines/machine-report.ts';
import type { GateResult } from '../../core/plan/preview-gates.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { emptyView, type RunView } from '../run/run-view.ts';

/** The last result of polling one part of the rack. Empty while loading. `problem` says why the last poll failed. */
export interface Reading<Value> {
  readonly value?: Value;
  readonly problem?: string;
}

/** A table as the matching command prints it. */
export interface Listed {
  readonly heads: readonly string[];
  readonly rows: readonly {
    readonly id: string;
    readonly cells: readonly string[];
    /** The machines that the row concerns. */
    readonly machines: readonly string[];
    readonly isProblem?: boolean;
  }[];
}

/** A rack that has a state directory for this user. */
export interface KnownRack {
  readonly name: string;
  readonly now: string;
  readonly lastSeen: string;
  readonly outcome: string;
}

/** A machine's position from the rack file, available before any machine has responded. */
export interface MachinePlace {
  readonly name: string;
  readonly rack?: string;
  /** Rack unit, counted from the bottom. */
  readonly unit?: number;
}

/** All data that the TUI pages render. Pages perform no I/O and keep no state. */
export interface RackFacts {
  readonly racks: Reading<readonly KnownRack[]>;
  /** Name of the selected rack, if any. */
  readonly rack?: string;
  /** Path of its rack file. Absent if only the rack's state directory is available. */
  readonly rackFile?: string;
  /** The value of --state, if it was given. */
  readonly state?: string;
  /** The active run, or the last one. */
  readonly run: RunView;
  readonly isRackBusy: boolean;
  /** The TUI belongs to the run's own process. */
  readonly isOwnRun?: boolean;
  /** In the order of the rack file. */
  readonly places: Reading<readonly MachinePlace[]>;
  readonly machines: Reading<readonly MachineReport[]>;
  readonly checks: Reading<readonly StatusLine[]>;
  /** Gate results for taking each machine down. */
  readonly gates: Reading<readonly GateResult[]>;
  readonly storage: Reading<Listed>;
  readonly platform: Reading<Listed>;
  readonly journal: Reading<Listed>;
  /** Boots from all recorded runs. */
  readonly boots: Reading<BootTimelines>;
  /** The tail of the selected machine's kernel log. */
  readonly kernel: Reading<readonly string[]>;
  /** Names of this host's network interfaces. */
  readonly interfaces: readonly string[];
  /** Only read-only actions are available. */
  readonly isReadOnly: boolean;
}

/** The initial data, before any poll, in read-only mode. */
export const noFacts: RackFacts = {
  run: emptyView,
  isRackBusy: false,
  racks: {},
  places: {},
  machines: {},
  checks: {},
  gates: {},
  storage: {},
  platform: {},
  journal: {},
  boots: {},
  kernel: {},
  interfaces: [],
  isReadOnly: true,
};

/**
 * Whether the displayed run is active. The lock alone is not enough: it may be held briefly, or by a new run that has
 * emitted no event yet.
 */
export const isRunActive = ({ isRackBusy, run }: RackFacts): boolean => isRackBusy && run.outcome === undefined;

/** Returns a warning if any reading is stale, so that an old healthy result is not mistaken for a current one. */
export function staleWarning(...readings: readonly Reading<unknown>[]): string | undefined {
  const old = readings.find(({ value, problem }) => value !== undefined && problem !== undefined);
  return old === undefined ? undefined : `Stale data, refresh failed: ${old.problem}`;
}
