import type { KubeClient } from '../../../cluster/index.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';

/** Queries each API server at its own address. Returns the responses by machine name, omitting unreachable servers. */
export async function queryApiServers<T>(
  controlPlanes: readonly MachineSpec[],
  { kubeAt }: Pick<ClusterAccess, 'kubeAt'>,
  query: (client: KubeClient) => Promise<T>,
): Promise<ReadonlyMap<string, T>> {
  const answers = await Promise.all(
    controlPlanes.map((entry) =>
      kubeAt(entry, query).then(
        (answer) => [[entry.name, answer] as const],
        (thrown: unknown) => {
          const fault = faultFrom(thrown);
          if (fault.kind !== 'environment') throw fault;
          return [];
        },
      ),
    ),
  );
  return new Map(answers.flat());
}
