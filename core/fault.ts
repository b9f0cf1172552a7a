/**
 * Who can act on a fault.
 * - `operator`: the operator must change something; retrying alone does not help.
 * - `environment`: a machine, network or file is not (yet) in the required state; retrying may help.
 * - `bug`: a defect in Rackwright.
 */
export type FaultKind = 'operator' | 'environment' | 'bug';

/** The location of a fault in the operator's input. `line` and `column` start at 1. */
export interface SourceLocation {
  readonly file: string;
  readonly path: string;
  readonly line?: number;
  readonly column?: number;
}

/** The documented exit codes of the command line (docs/exit-codes.md). */
export type ExitCode = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 130;

export interface FaultDefinition<Details> {
  readonly kind: FaultKind;
  /** Defaults to 1. */
  readonly exitCode?: ExitCode;
  /** What happened, in one sentence. */
  readonly title: (details: Details) => string;
  /** The state that the system is left in. */
  readonly state: (details: Details) => string;
  /** What to do next. */
  readonly remedy: (details: Details) => string;
  /** The step id to pass to `--retry`, if the remedy calls for it. */
  readonly retry?: (details: Details) => string | undefined;
}

/** A user-facing error: what happened, the resulting state, and what to do next. Released codes never change. */
export class Fault extends Error {
  override readonly name = 'Fault';
  readonly code: string;
  readonly kind: FaultKind;
  readonly exitCode: ExitCode;
  readonly state: string;
  readonly remedy: string;
  readonly retry: string | undefined;
  readonly places: readonly SourceLocation[];
  /** No response arrived in time. Unlike a refusal, this says nothing about the state of the other side. */
  readonly isTimeout: boolean;

  constructor(fields: {
    code: string;
    kind: FaultKind;
    exitCode: ExitCode;
    title: string;
    state: string;
    remedy: string;
    retry?: string | undefined;
    places: readonly SourceLocation[];
    cause?: unknown;
    isTimeout?: boolean;
  }) {
    super(fields.title, fields.cause === undefined ? undefined : { cause: fields.cause });
    this.code = fields.code;
    this.kind = fields.kind;
    this.exitCode = fields.exitCode;
    this.state = fields.state;
    this.remedy = fields.remedy;
    this.retry = fields.retry;
    this.places = fields.places;
    this.isTimeout = fields.isTimeout ?? false;
  }
}

/** A fault as plain data, for events and journal records. */
export type FaultView = Pick<Fault, 'code' | 'state' | 'remedy' | 'places'> & {
  readonly title: string;
  /** The step id to pass to `--retry`. */
  readonly retry?: string;
};

export const viewOf = ({ code, message, state, remedy, retry, places }: Fault): FaultView => ({
  code,
  title: message,
  state,
  remedy,
  ...(retry === undefined ? {} : { retry }),
  places,
});

const defined = new Set<string>();

/** Registers a fault code of the form `package/name` and returns a factory that builds the fault from its details. */
export function defineFault<Details>(code: string, definition: FaultDefinition<Details>) {
  if (defined.has(code)) throw new Error(`fault ${code} is defined twice`);
  defined.add(code);
  return (
    details: Details,
    more: { cause?: unknown; places?: readonly SourceLocation[]; isTimeout?: boolean } = {},
  ): Fault =>
    new Fault({
      code,
      kind: definition.kind,
      exitCode: definition.exitCode ?? 1,
      title: definition.title(details),
      state: definition.state(details),
      remedy: definition.remedy(details),
      retry: definition.retry?.(details),
      places: more.places ?? [],
      isTimeout: more.isTimeout ?? false,
      ...(more.cause === undefined ? {} : { cause: more.cause }),
    });
}

const unexpected = defineFault<{ message: string }>('core/unexpected', {
  kind: 'bug',
  title: ({ message }) => `Unexpected error: ${message}`,
  state: () => 'No further steps are started. Progress so far is recorded in the journal.',
  remedy: () =>
    'Run the same command again to resume. Please report this error and attach the archive from rackwright support.',
});

/** Converts any thrown value to a fault. A value that is not already a fault is treated as a bug. */
export function faultFrom(thrown: unknown): Fault {
  if (thrown instanceof Fault) return thrown;
  return unexpected({ message: thrown instanceof Error ? thrown.message : String(thrown) }, { cause: thrown });
}
