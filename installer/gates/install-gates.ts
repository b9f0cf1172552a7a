import type { TalosObservation } from '../../core/machines/machine.ts';
import type { Gate } from '../../core/plan/gate.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { certificateGate } from './certificate-gate.ts';
import { diskContentGate } from './disk-content-gate.ts';
import type { PlannedFacts } from './planned-facts.ts';
import { preflightGate } from './preflight-gate.ts';

/** The gates that must pass before a machine's disk is written, cheapest first. */
export const installGates = (
  entry: MachineSpec,
  planned: PlannedFacts,
  open: Pick<OpenRack, 'options' | 'watch' | 'ports'>,
): readonly Gate<TalosObservation>[] => [
  certificateGate(entry.name, planned),
  diskContentGate(entry, planned),
  preflightGate(entry.name, planned, open),
];
