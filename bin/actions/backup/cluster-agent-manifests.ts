import { stringify } from 'yaml';
import { agentObjects } from '../../../cluster/catalog/cluster-agent/agent-objects.ts';
import { clusterAgent } from '../../../cluster/catalog/cluster-agent/cluster-agent.ts';
import { namespaceMetadata } from '../../../cluster/delivery/layers.ts';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

const noClusterAgent = defineFault<{ path: string }>('bin/no-cluster-agent', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `${path} has no clusterAgent section`,
  state: () => 'Nothing was printed.',
  remedy: () => 'Add clusterAgent.image to the rack file. See docs/cluster-agent.md.',
});

/** Prints the agent's objects in the order in which they can be applied. Needs neither the cluster nor any secret. */
export const printAgentManifests = (path: string, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { spec } = (await loadRack(path, { needsState: false, allowsMissingSecrets: true }, world)).rackFile;
    if (spec.clusterAgent === undefined) throw noClusterAgent({ path });
    const { workload, desired } = agentObjects(spec);
    const { namespace } = clusterAgent;
    const own = {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: namespace.name, ...namespaceMetadata(namespace) },
    };
    for (const object of [own, ...workload, ...desired])
      world.out.write(`---\n${stringify(object, { aliasDuplicateObjects: false, lineWidth: 0, version: '1.1' })}`);
    return 0;
  });
