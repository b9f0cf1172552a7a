import { Gauge, type Registry } from 'prom-client';
import type { NodeState, RackState } from '../core/rack-state.ts';

const nodeGauges = [
  ['up', 'isReachable', 'Whether the Talos API of the machine responds'],
  ['ready', 'isReady', 'Whether the Kubernetes Node is Ready'],
  ['cordoned', 'isCordoned', 'Whether the Node is cordoned'],
  ['upgrade_failed', 'hasFailedUpgrade', 'Whether the last upgrade of the machine failed'],
  ['locked', 'isLocked', 'Whether the machine is locked against operations'],
] as const satisfies readonly (readonly [string, keyof NodeState, string])[];

/** Registers the gauges of a rack's state, and returns a function that replaces their values. */
export function stateGauges(registry: Registry): (state: RackState) => void {
  const gauge = (name: string, help: string, labelNames: string[] = []) =>
    new Gauge({ name: `rackwright_${name}`, help, labelNames, registers: [registry] });
  const info = gauge('node_info', 'Role and Talos version of each machine', ['node', 'role', 'talos_version']);
  const perNode = nodeGauges.map(([name, key, help]) => ({ key, values: gauge(`node_${name}`, help, ['node']) }));
  const running = gauge('operation_running', 'Whether an operation is running, on any computer');
  const paused = gauge('operations_paused', 'Whether operations are paused');
  return ({ nodes, isOperationRunning, isPaused }) => {
    running.set(Number(isOperationRunning));
    paused.set(Number(isPaused));
    info.reset();
    for (const { name: node, role, talosVersion = '' } of nodes)
      info.set({ node, role, talos_version: talosVersion }, 1);
    for (const { key, values } of perNode) {
      values.reset();
      for (const one of nodes) if (one[key] !== undefined) values.set({ node: one.name }, Number(one[key]));
    }
  };
}

export interface AgentState {
  readonly isLeader: boolean;
  /** The phase of the Operation. */
  readonly phase?: string;
}

/** Registers the gauges of a replica of the cluster agent, and returns a function that replaces their values. */
export function agentGauges(registry: Registry): (state: AgentState) => void {
  const registers = [registry];
  const leader = new Gauge({ name: 'rackwright_agent_leader', help: 'Whether this replica is the leader', registers });
  const phases = new Gauge({
    name: 'rackwright_operation_phase',
    help: 'The phase of the Operation',
    labelNames: ['phase'],
    registers,
  });
  return ({ isLeader, phase }) => {
    leader.set(Number(isLeader));
    phases.reset();
    if (phase !== undefined) phases.set({ phase }, 1);
  };
}
