import type { ExitCode } from '../../core/fault.ts';
import type { StatusLine } from '../../core/status-line.ts';
import type { RackOptions, RackPorts } from '../../rack/run/open-rack.ts';
import { runOnRack } from '../../rack/run/run-on-rack.ts';
import type { DrillPorts } from '../etcd/backup/drill/drill-restore.ts';
import { notifyWebhook } from './notify-webhook.ts';
import { scheduleBackups } from './schedule-backups.ts';
import { watchCluster } from './watch-cluster.ts';

export interface AgentOptions extends RackOptions {
  /** Returns the cluster's status lines, including drift from the rack file. */
  readonly poll: () => Promise<readonly StatusLine[]>;
}

/**
 * Runs the long-lived agent: answers boot requests, monitors the cluster and takes backups. Stops when interrupted or
 * when another command needs the rack. Changes nothing on any machine. Never throws.
 */
export const runAgent = (
  options: AgentOptions,
  ports: RackPorts & Pick<DrillPorts, 'inScratchFolder'>,
): Promise<ExitCode> =>
  runOnRack(options, ports, ({ pause: signal, emit, poll, stateDirectory, rackFile }) => ({
    servesBoots: 'always',
    steps: async () => [],
    async work(rack) {
      const { name, agent } = rackFile.spec;
      const webhook = agent?.webhook === undefined ? undefined : { url: agent.webhook, rack: name, stateDirectory };
      const notify = webhook && ((problems: readonly StatusLine[]) => notifyWebhook(webhook, problems, ports));
      await Promise.all([
        watchCluster({ poll, notify, emit, clock: ports.clock, signal }),
        scheduleBackups(rack, ports, signal),
      ]);
      return { kind: 'done', what: 'agent stopped' };
    },
  }));
