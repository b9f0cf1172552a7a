import type { z } from 'zod';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { resourceKinds as kinds } from '../client/resources/resource-kinds.ts';
import { listPresent, type TypedResource } from '../client/resources/typed-resources.ts';
import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';

/** The stage, readiness and Talos version of a configured machine. */
export type MachineStage = Pick<TalosObservation, 'stage' | 'isReady' | 'unmetConditions' | 'version'>;

/** Reads only the stage, in two calls, for polling many machines at once. Throws the faults in talos-faults.ts. */
export async function readStage(
  client: Pick<TalosClient, 'cosiList'>,
  options: CallOptions = {},
): Promise<MachineStage> {
  const [statuses, versions] = await Promise.all([
    listPresent(client, kinds.machineStatuses, options),
    listPresent(client, kinds.versions, options),
  ]);
  return stageOf(statuses?.[0], versions?.[0]);
}

type Of<Kind extends { readonly spec: z.ZodType }> = TypedResource<z.output<Kind['spec']>> | undefined;

export const stageOf = (
  status: Of<typeof kinds.machineStatuses>,
  version: Of<typeof kinds.versions>,
): MachineStage => ({
  stage: status?.spec.stage ?? 'unknown',
  isReady: status?.spec.status.ready ?? false,
  unmetConditions: status?.spec.status.unmetConditions.map(({ name, reason }) => `${name}: ${reason}`) ?? [],
  version: version?.spec.version ?? 'unknown',
});
