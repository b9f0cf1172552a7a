import type { Plan } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { volumesWhole } from '../rack-power/volumes-whole.ts';

/**
 * When a machine with a pool is back, all volumes are looked at, also those without a part on it: pods that it has sent away may have left
 * any of them StandAlone. It comes after the uncordon, since LINSTOR's controller may have nowhere else to run.
 */
export const volumesAfterReturn = (
  { name, storage = [] }: MachineSpec,
  kube: UseKube,
  after: readonly string[],
): Plan => (storage.length === 0 ? [] : [{ ...volumesWhole(`volumes-whole/${name}`, { kube, after }), machine: name }]);
