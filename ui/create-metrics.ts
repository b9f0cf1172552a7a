import { Counter, Gauge, Histogram, Registry } from 'prom-client';
import type { StampedEvent } from '../core/event.ts';
import type { RackState } from '../core/rack-state.ts';
import { parseTimestamp } from '../core/values/timestamp.ts';
import { type AgentState, agentGauges, stateGauges } from './state-gauges.ts';

export interface Metrics {
  show(event: StampedEvent): void;
  readonly setState: (state: RackState) => void;
  readonly setAgent: (state: AgentState) => void;
  /** Renders the metrics in the Prometheus text format, with its content type. */
  render(): Promise<{ readonly contentType: string; readonly text: string }>;
}

/**
 * Exposes a run's events as Prometheus metrics. No label value comes from the network, so clients on the boot network
 * cannot increase the cardinality.
 */
export function createMetrics(): Metrics {
  const registers = [new Registry()];
  const [registry] = registers as [Registry];
  const counter = <Label extends string>(name: string, help: string, labelNames: Label[]) =>
    new Counter({ name: `rackwright_${name}`, help, labelNames, registers });

  const requests = counter(
    'boot_requests_total',
    'Boot requests received, by DHCP service and whether they were answered',
    ['service', 'answered'],
  );
  const files = counter('boot_files_total', 'Boot files sent, by protocol and whether the transfer completed', [
    'protocol',
    'complete',
  ]);
  const bytes = counter('boot_file_bytes_total', 'Bytes of boot files sent', ['protocol']);
  const resent = counter('tftp_resent_blocks_total', 'TFTP blocks retransmitted', []);
  const dropped = counter('packets_dropped_total', 'Packets dropped because of their contents', []);
  const leases = counter('leases_total', 'DHCP lease changes, by state', ['state']);
  const steps = counter('steps_total', 'Finished plan steps, by result', ['result']);
  const checks = counter('checks_total', 'Preflight checks, by result', ['status']);
  const seconds = new Histogram({
    name: 'rackwright_boot_file_seconds',
    help: 'Boot file transfer duration in seconds',
    labelNames: ['protocol'],
    buckets: [0.1, 0.5, 1, 2, 5, 10, 20, 40, 80, 160],
    registers,
  });
  // The second is the former name.
  const problems = ['rackwright_problems', 'rackwright_troubles'].map(
    (name) =>
      new Gauge({
        name,
        help: 'Cluster problems reported by rackwright status, by severity and kind',
        labelNames: ['severity', 'kind'],
        registers,
      }),
  );
  const backup = new Gauge({
    name: 'rackwright_backup_taken_seconds',
    help: 'Unix time of the newest etcd backup',
    registers,
  });
  const exit = new Gauge({ name: 'rackwright_run_exit_code', help: 'Exit code of the finished run', registers });

  // Registered on first use: a command that does not monitor the rack must not report it as idle.
  let setAgent: Metrics['setAgent'] | undefined;
  let setState: Metrics['setState'] | undefined;

  return {
    setState: (state) => (setState ??= stateGauges(registry))(state),
    setAgent: (state) => (setAgent ??= agentGauges(registry))(state),
    show(event) {
      switch (event.type) {
        case 'boot.asked':
          requests.inc({ service: event.service, answered: String(event.isAnswered) });
          break;
        case 'file.served':
          files.inc({ protocol: event.protocol, complete: String(event.complete) });
          bytes.inc({ protocol: event.protocol }, event.bytes);
          resent.inc(event.tftp?.resentBlocks ?? 0);
          if (event.complete && event.durationMillis !== undefined)
            seconds.observe({ protocol: event.protocol }, event.durationMillis / 1000);
          break;
        case 'packet.dropped':
          dropped.inc(1 + (event.untold ?? 0));
          break;
        case 'lease.changed':
          leases.inc({ state: event.state });
          break;
        case 'check.finished':
          checks.inc({ status: event.status });
          break;
        case 'step.done':
        case 'step.failed':
        case 'step.held':
          steps.inc({ result: event.type.slice('step.'.length) });
          break;
        case 'status.changed':
          for (const gauge of problems)
            gauge.inc({ severity: event.severity, kind: event.kind }, event.isOver ? -1 : 1);
          break;
        case 'backup.found':
          backup.set((parseTimestamp(event.takenAt) ?? 0) / 1000);
          break;
        case 'run.finished':
          exit.set(event.exitCode);
          break;
        default:
      }
    },
    render: async () => ({ contentType: registry.contentType, text: await registry.metrics() }),
  };
}
