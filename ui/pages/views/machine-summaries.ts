import type { MachineReport } from '../../../core/machines/machine-report.ts';
import { type MachineState, machineStates, stateOf } from '../../run/machine-state.ts';
import { memoizeByObject } from '../../run/memoize-by-object.ts';
import { isActive, type MachineView, type StepView } from '../../run/run-view.ts';
import type { PageRow } from '../page.ts';
import type { MachinePlace, RackFacts } from '../rack-facts.ts';

/** One machine, merged from the rack file, the run and the machine's own report. */
export interface MachineSummary {
  /** Stable as more data about the machine arrives. */
  readonly id: string;
  /** Name in the rack file. Absent for an unknown machine. */
  readonly name?: string;
  /** Display name: the machine's name, or else a MAC address. */
  readonly label: string;
  readonly address: string;
  readonly state: MachineState;
  /** The current step, or why there is none. */
  readonly does: string;
  readonly place?: MachinePlace | undefined;
  readonly report?: MachineReport | undefined;
}

/** Returns the machine that keys pressed on this row act on. */
export const subjectOf = ({ name, report }: MachineSummary): Pick<PageRow, 'machine' | 'stranger'> => {
  const mac = report?.macs[0];
  if (name !== undefined) return { machine: name };
  return mac === undefined ? {} : { stranger: mac };
};

interface Known {
  readonly view?: MachineView | undefined;
  readonly report?: MachineReport | undefined;
  /** This machine's steps. */
  readonly steps: readonly StepView[];
}

/** Returns the rack file's machines in order, then all other discovered machines. Runs in linear time. */
export function summarizeMachines(facts: RackFacts): readonly MachineSummary[] {
  const { run, isRackBusy, places, machines } = facts;
  const reports = machines.value ?? [];
  const placeOf = placesByName(places.value ?? []);
  const viewOf = byName(run.machines);
  const reportOf = reportsByName(reports);
  const stepsOf = Map.groupBy(run.steps, ({ machine }) => machine);
  // A finished run may include machines that have since been removed from the rack file.
  const inRun = isRackBusy || places.value === undefined ? run.machines : [];
  const names = new Set([...(places.value ?? []), ...inRun].map(({ name }) => name));
  const others = reports.filter(({ name }) => name === undefined || !names.has(name));
  return [
    ...Array.from(names, (name): MachineSummary => {
      const known = { view: viewOf.get(name), report: reportOf.get(name), steps: stepsOf.get(name) ?? [] };
      const { report, address, state, does } = summarize(known, facts);
      return { id: name, name, label: name, place: placeOf.get(name), report, address, state, does };
    }),
    ...others.map((report): MachineSummary => {
      const { name, macs, identity } = report;
      const own = name === undefined ? {} : { name };
      return {
        id: name ?? identity,
        ...own,
        label: name ?? macs[0] ?? identity,
        ...summarize({ report, steps: [] }, facts),
      };
    }),
  ];
}

function byName<One extends { readonly name?: string | undefined }>(all: readonly One[]) {
  const named = new Map<string | undefined, One>();
  for (const one of all) named.set(one.name, one);
  return named;
}

const placesByName = memoizeByObject(byName<MachinePlace>);
const reportsByName = memoizeByObject(byName<MachineReport>);

function summarize(known: Known, facts: RackFacts) {
  const { view, report, steps } = known;
  const active = facts.isRackBusy ? steps.find(isActive) : undefined;
  const silence = report === undefined ? facts.machines.problem : report.talos?.unmetConditions[0];
  const locked = report?.locked === undefined ? undefined : `locked: ${report.locked}`;
  return {
    report,
    address: report?.address ?? view?.address ?? '',
    state: currentState(known, active !== undefined, facts),
    does: active?.reason ?? active?.title ?? report?.held ?? locked ?? silence ?? '',
  };
}

/**
 * Returns a machine's state. An active run takes precedence if it has seen the machine; otherwise the machine's own
 * report is used.
 */
function currentState({ view, report, steps }: Known, isWorkedOn: boolean, facts: RackFacts): MachineState {
  const { run, isRackBusy, rackFile, machines } = facts;
  if (report?.held !== undefined) return machineStates.held;
  const unseen = machineStates['not seen'];
  const inRun = view === undefined ? unseen : stateOf(view, { plan: run.plan, steps });
  // Without the rack file the machine cannot be queried, so the last run is the only source.
  if (inRun !== unseen && (isRackBusy || rackFile === undefined)) return inRun;
  if (isWorkedOn) return machineStates.working;
  if (report !== undefined) return reportedState(report);
  if (machines.value !== undefined || rackFile === undefined) return unseen;
  return machines.problem === undefined ? { ...unseen, word: 'loading' } : machineStates.unknown;
}

function reportedState({ state, stage = '', talos }: MachineReport): MachineState {
  if (state === 'silent' || state === 'seen') return { ...machineStates['not seen'], word: state };
  if (state === 'configured') return talos?.ready === false ? machineStates.running : machineStates.ready;
  const states: Readonly<Record<string, MachineState>> = machineStates;
  return states[stage] ?? states[state] ?? machineStates.unknown;
}
