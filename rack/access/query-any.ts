import { defineFault } from '../../core/fault.ts';

const noControlPlaneToQuery = defineFault<undefined>('rack/nobody-to-ask', {
  kind: 'environment',
  title: () => 'There is no other control plane to query',
  state: () => 'Nothing was changed.',
  remedy: () =>
    'Make sure that another control plane is in the rack file and reachable, then run the same command again.',
});

/**
 * Sends the same request to several equivalent machines and returns the first response, since some may be down. If all
 * fail, throws the fault of the first. Fault: `rack/nobody-to-ask` if the list is empty.
 */
export async function queryAny<Target, Result>(
  targets: readonly Target[],
  query: (one: Target) => Promise<Result>,
): Promise<Result> {
  const results = targets.map(query);
  try {
    return await Promise.any(results);
  } catch {
    await results[0];
    throw noControlPlaneToQuery(undefined);
  }
}
