import { dirname } from 'node:path';
import type { Event, StampedEvent } from '../../../core/event.ts';
import { defineFault, type ExitCode, faultFrom, viewOf } from '../../../core/fault.ts';
import type { PlanView } from '../../../core/plan/plan-view.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { safeJson } from '../../../core/values/safe-json.ts';
import { addressesToScan, type RackFile, type RackOptions, withFingerprints } from '../../../rack/index.ts';
import {
  type Answer,
  type ConfirmOptions,
  chooseRenderer,
  createMetrics,
  createRenderer,
  type Metrics,
} from '../../../ui/index.ts';
import { handleInterrupts } from '../handle-interrupts.ts';
import { renderCause } from '../printing/render-cause.ts';
import { type EventLog, recordEvents } from '../record-events.ts';
import { serveMetrics } from '../serve-metrics.ts';
import type { World } from '../world.ts';
import type { BundleFlags } from './bundle-option.ts';
import { loadCluster } from './load-cluster.ts';
import { bindState, type LoadedRack } from './load-rack.ts';
import { lockAsAgent, lockRack } from './lock-rack.ts';
import type { FingerprintFlags, SearchFlags, ServeFlags } from './rack-flags.ts';

/** The flags shared by all commands that operate on a rack. */
export interface RackFlags extends SearchFlags, ServeFlags, FingerprintFlags, BundleFlags {
  readonly retry?: readonly string[];
  readonly confirm?: readonly string[];
  readonly output: 'text' | 'json';
  readonly tui: boolean;
  readonly state?: string;
  readonly parallel?: number;
  readonly withoutKubernetes?: boolean;
}

const nameUnknown = defineFault<{ option: string; name: string; names: readonly string[] }>('bin/name-unknown', {
  kind: 'operator',
  exitCode: 4,
  title: ({ option, name }) => `${option} ${name}: name not found`,
  state: () => 'Nothing was started.',
  remedy: ({ names }) => `Valid names: ${names.join(', ')}.`,
});

export interface RackCommand {
  /**
   * The rack file path as typed, or a function that returns the path or a rack without a file. It may throw a fault.
   */
  readonly path: string | (() => Promise<string | LoadedRack>);
  readonly flags: RackFlags;
  /** The command line as typed. */
  readonly command: string;
  readonly readOnly: boolean;
  /** The command yields the rack lock to all other commands. */
  readonly isAgent?: true;
  /** With `--bundle`, the command adds `airGap` to a rack file that lacks it. */
  readonly addsAirGap?: true;
  /** The rack file may name none of the machines that the state directory knows. */
  readonly replacesMachines?: boolean;
  /** Metrics that outlive the command. */
  readonly metrics?: Metrics;
}

/** Prompts the operator to approve a plan that has been shown. */
export type ApprovalPrompt = (plan: PlanView, options: ConfirmOptions) => Promise<Answer>;

/**
 * Runs a command on a rack: reads the rack file, locks the state directory, renders events with the appropriate
 * renderer, and maps Ctrl-C to graceful interrupts.
 */
export async function runRackCommand(
  {
    path: given,
    flags,
    command,
    readOnly,
    isAgent,
    addsAirGap,
    replacesMachines = false,
    metrics = createMetrics(),
  }: RackCommand,
  world: World,
  run: (options: RackOptions, prompt: ApprovalPrompt) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { clock, env, files, out, err, input, talk } = world;
  const isPlain = !flags.tui || talk.quiet === true || talk.verbose === true;
  const choice = chooseRenderer({ isTty: out.isTTY === true, output: flags.output, noTui: isPlain, env });
  const onInterrupt = choice.kind === 'screen' && input.isTTY === true ? await world.interruptKey() : undefined;
  const renderer = createRenderer({ ...choice, out, err, input, clock, onInterrupt, isVerbose: talk.verbose === true });
  const inFlight = new Set<string>();
  const early: StampedEvent[] = [];
  let log: EventLog | undefined;
  const emit = (event: Event) => {
    if (event.type === 'step.started') inFlight.add(event.step);
    if (event.type === 'step.done' || event.type === 'step.failed') inFlight.delete(event.step);
    const stamped = { ...event, at: clock.now().toISOString() };
    if (talk.quiet !== true || choice.kind === 'json' || isShownWhenQuiet(stamped)) renderer.show(stamped);
    if (talk.verbose === true && choice.kind !== 'json') err.write(`${safeJson(stamped)}\n`);
    metrics.show(stamped);
    if (log === undefined) early.push(stamped);
    else log.note(stamped);
  };
  const interrupts = handleInterrupts(world, () => emit({ type: 'run.interrupted', inFlight: [...inFlight] }));
  const held: { release(): Promise<void> }[] = [];
  let path: string | LoadedRack = typeof given === 'string' ? given : '';
  try {
    if (typeof given !== 'string') path = await given();
    const place = typeof path === 'string' ? await loadCluster(path, { ...flags, replacesMachines }, world) : path;
    const { stateDirectory, identityPath } = place;
    const { spec } = place.rackFile;
    checkNames(flags, spec, world);
    emit({
      type: 'run.started',
      command,
      rack: spec.name,
      machines: spec.machines.map(({ name, role }) => ({ name, role })),
    });
    await files.makeDirectory(stateDirectory, 0o700);
    await files.makeDirectory(dirname(identityPath), 0o700);
    const lock = await (isAgent ? lockAsAgent : lockRack)(stateDirectory, world);
    held.push({ release: () => bindState(place, files) }, lock);
    if (flags.metrics !== undefined) {
      const listener = await serveMetrics(metrics, flags.metrics, world.network);
      held.push({ release: () => listener.close() });
    }
    log = await recordEvents(stateDirectory, files, { clock });
    for (const event of early) log.note(event);
    const { pause, stop, leave } = interrupts;
    const options: RackOptions = {
      ...place,
      rackFile: withFingerprints(withInterface(place.rackFile, flags.interface), flags.fingerprint ?? new Map()),
      command,
      resumeCommand: withoutRetry(command),
      readOnly,
      ...(flags.parallel === undefined ? {} : { parallel: flags.parallel }),
      ...searchOptions(flags),
      ...(flags.discover === undefined ? {} : { discoverFor: flags.discover }),
      allowInterfaces: flags.allowInterface ?? [],
      writer: lock.writer,
      retry: flags.retry ?? [],
      withoutKubernetes: flags.withoutKubernetes === true,
      emit,
      leave,
      pause,
      stop,
    };
    const runWith = (all: RackOptions) =>
      run(all, (plan, confirmation) => renderer.confirmPlan(plan, confirmation, pause));
    if (flags.bundle === undefined) return await runWith(options);
    const { serveBundles } = await import('./serve-bundles.ts');
    return await serveBundles({ paths: flags.bundle, addsKey: addsAirGap === true }, options, world, runWith);
  } catch (thrown) {
    const fault = faultFrom(thrown);
    // If another run holds the lock, suggest watching it.
    const isHeld = fault.code === 'platform/held-by-another';
    const next = isHeld && typeof path === 'string' ? { next: `rackwright watch ${path}` } : {};
    const { exitCode } = fault;
    if (talk.verbose === true) for (const line of renderCause(fault)) err.write(`${line}\n`);
    emit({ type: 'run.finished', outcome: 'not started', exitCode, ...next, fault: viewOf(fault) });
    return fault.exitCode;
  } finally {
    interrupts.forget();
    await log?.close();
    for (const lock of held) await lock.release();
    await renderer.close();
  }
}

/** Applies `--interface`. */
const withInterface = (rackFile: RackFile, name: string | undefined): RackFile =>
  name === undefined
    ? rackFile
    : { ...rackFile, spec: { ...rackFile.spec, network: { ...rackFile.spec.network, interface: name } } };

/** The events that `--quiet` still shows: failures, interrupts and non-zero outcomes. */
const isShownWhenQuiet = (event: Event) =>
  event.type === 'step.failed' ||
  event.type === 'run.interrupted' ||
  (event.type === 'run.finished' && event.exitCode !== 0);

/** Rejects unknown names in flags. A typo would otherwise silently have no effect. */
function checkNames(
  { confirm = [], allowInterface = [], fingerprint = new Map() }: RackFlags,
  spec: RackSpec,
  { network }: World,
): void {
  const isOpenEnded = Object.values(spec.classes ?? {}).some(({ selector }) => selector !== undefined);
  const names = [spec.name, ...spec.machines.map(({ name }) => name)];
  for (const name of confirm)
    if (!isOpenEnded && !names.includes(name)) throw nameUnknown({ option: '--confirm', name, names });
  for (const name of fingerprint.keys())
    if (!spec.machines.some((entry) => entry.name === name))
      throw nameUnknown({ option: '--fingerprint', name, names: spec.machines.map((entry) => entry.name) });
  const links = network.interfaces().map(({ name }) => name);
  for (const name of allowInterface)
    if (!links.includes(name)) throw nameUnknown({ option: '--allow-interface', name, names: links });
}

/** Resolves where to search for machines. A range that lacks a required `--confirm-scan` is refused up front. */
function searchOptions({ scan = [], confirmScan = [], address = [] }: SearchFlags): Pick<RackOptions, 'search'> {
  const addresses = addressesToScan({ ranges: scan, confirmed: confirmScan });
  if (addresses.length === 0 && address.length === 0) return {};
  return { search: { addresses: address, ...(addresses.length === 0 ? {} : { scan: addresses }) } };
}

/** Strips `--retry` from the resume command, because a retry is permitted for one run only. */
const withoutRetry = (command: string) => command.replaceAll(/ --retry[ =]('[^']*'|\S+)/g, '');
