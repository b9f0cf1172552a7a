import { Option } from 'commander';
import type { ClusterAgentFlags } from '../../actions/backup/cluster-agent.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { parseEndpoint } from '../../session/rack/rack-flags.ts';

/** `rackwright cluster-agent manifests|run`: the agent that runs in the cluster and upgrades it from git. */
export const addClusterAgentCommand: AddCommand = (program, { world, end }) => {
  const group = program
    .command('cluster-agent')
    .description('Install and run the agent that upgrades a cluster from git');
  group
    .command('manifests')
    .description('Print the manifests of the agent and its Rack, for a cluster without the platform')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .action(async (path: string) => {
      const { printAgentManifests } = await import('../../actions/backup/cluster-agent-manifests.ts');
      end(await printAgentManifests(path, world));
    });
  group
    .command('run')
    .description('Run one replica of the agent; this is the command of its pod')
    .argument('<rack>', 'name of the Rack resource')
    .requiredOption('--node <name>', 'the node that this replica runs on')
    .option('--talosconfig <file>', 'talosconfig that Talos issues to the pod', '/var/run/secrets/talos.dev/config')
    .option('--kubeconfig <file>', "kubeconfig to use instead of the pod's service account")
    .option('--state <directory>', 'state directory (journal and backups)', '/var/lib/rackwright')
    .option('--metrics <address:port>', 'serve Prometheus metrics on this address', parseEndpoint)
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .action(async (rack: string, flags: ClusterAgentFlags) => {
      const { clusterAgent } = await import('../../actions/backup/cluster-agent.ts');
      end(await clusterAgent(rack, flags, world));
    });
};
