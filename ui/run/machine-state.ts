import type { PlanView } from '../../core/plan/plan-view.ts';
import type { MachineView, StepView } from './run-view.ts';

/** A semantic colour. Words and glyphs carry the same meaning without colour. */
export type Tone = 'good' | 'bad' | 'busy' | 'quiet' | 'loud';

export interface MachineState {
  readonly word: string;
  readonly glyph: string;
  readonly ascii: string;
  readonly tone: Tone;
}

/** All displayed machine states. Most of those between `held` and `not seen` are Talos stages. */
export const machineStates = {
  failed: { word: 'failed', glyph: '✗', ascii: '!', tone: 'bad' },
  held: { word: 'held', glyph: '‖', ascii: '=', tone: 'bad' },
  booting: { word: 'booting', glyph: '▸', ascii: '>', tone: 'busy' },
  maintenance: { word: 'maintenance', glyph: '○', ascii: 'o', tone: 'busy' },
  installing: { word: 'installing', glyph: '◐', ascii: '*', tone: 'busy' },
  upgrading: { word: 'upgrading', glyph: '◐', ascii: '*', tone: 'busy' },
  resetting: { word: 'resetting', glyph: '◐', ascii: '*', tone: 'busy' },
  rebooting: { word: 'rebooting', glyph: '↻', ascii: '~', tone: 'busy' },
  'shutting down': { word: 'shutting down', glyph: '↓', ascii: 'v', tone: 'busy' },
  unknown: { word: 'unknown', glyph: '?', ascii: '?', tone: 'busy' },
  working: { word: 'working', glyph: '◐', ascii: '*', tone: 'busy' },
  running: { word: 'running', glyph: '●', ascii: '@', tone: 'busy' },
  'not seen': { word: 'not seen', glyph: '·', ascii: '.', tone: 'quiet' },
  pending: { word: 'pending', glyph: '·', ascii: '.', tone: 'quiet' },
  ready: { word: 'ready', glyph: '✓', ascii: '+', tone: 'good' },
} as const satisfies Record<string, MachineState>;

const states: Readonly<Record<string, MachineState>> = machineStates;

/**
 * Derives a machine's state from its steps, or else from its last observed stage. It is ready only when all its planned
 * steps are done; being discovered before there is a plan is not enough.
 */
export function stateOf(
  machine: MachineView,
  { steps, plan }: { readonly steps: readonly StepView[]; readonly plan?: PlanView | undefined },
): MachineState {
  const own = steps.filter((step) => step.machine === machine.name);
  if (own.some((step) => step.status === 'failed')) return machineStates.failed;
  if (own.some((step) => step.status === 'held')) return machineStates.held;
  if (plan !== undefined && own.length > 0 && own.every((step) => step.status === 'done')) return machineStates.ready;
  if (machine.stage === undefined) return machineStates['not seen'];
  return states[machine.stage] ?? { ...machineStates.unknown, word: machine.stage };
}
