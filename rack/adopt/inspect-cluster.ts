import { Fault } from '../../core/fault.ts';
import type { Clock, Random } from '../../core/ports.ts';
import type { OnProgress } from '../../core/progress.ts';
import { connectTalos, type TalosLogin, TalosPool } from '../../talos/index.ts';
import { hasRole, roleInsufficient, rolesFor } from '../access/require-role.ts';
import { noEndpoints } from './adopt-faults.ts';
import { type AdoptionWarning, adoptionWarnings } from './adoption-warnings.ts';
import { rackNameOf } from './describe-rack.ts';
import { ensureNoChange } from './ensure-no-change.ts';
import { findOtherSoftware, type OtherSoftware } from './find-managers.ts';
import { type Adoption, planAdoption } from './plan-adoption.ts';
import type { Survey } from './survey.ts';
import { surveyCluster, type WithTalos } from './survey-cluster.ts';

export interface InspectedCluster extends OtherSoftware {
  readonly survey: Survey;
  readonly adoption: Adoption;
  readonly warnings: readonly AdoptionWarning[];
}

/**
 * Reads a cluster and derives its files, which every machine then confirms in a dry run. It writes nothing. Faults:
 * `rack/role-insufficient`, `rack/no-endpoints`, and those of `surveyCluster`, `planAdoption` and `ensureNoChange`.
 */
export async function inspectCluster(
  { login, name }: { readonly login: TalosLogin; readonly name: string | undefined },
  ports: { readonly clock: Clock; readonly random: Random },
  onProgress?: OnProgress,
): Promise<InspectedCluster> {
  const { keys, endpoints } = login;
  if (!hasRole(login, rolesFor.admin))
    throw roleInsufficient({ login, purpose: 'Adopting a cluster', roles: rolesFor.admin });
  if (endpoints.length === 0) throw noEndpoints(login);
  const pool = new TalosPool(undefined, () => endpoints);
  const talos: WithTalos = (target, use) => {
    // An endpoint may be a load balancer, so it is only dialled. A member with the same address can still be proxied.
    const client = (endpoints.includes(target) ? connectTalos : pool.connect)({ ...target, keys });
    return use(client).finally(() => client.close());
  };
  try {
    const survey = await surveyCluster(login, { clock: ports.clock, random: ports.random, talos }, onProgress);
    const adoption = await planAdoption(survey, name ?? rackNameOf(survey), ports.random);
    await ensureNoChange(adoption, talos);
    const software = findOtherSoftware(
      survey.machines,
      survey.kubernetes instanceof Fault ? undefined : survey.kubernetes,
    );
    return { survey, adoption, ...software, warnings: adoptionWarnings(survey, adoption.spec, software.nodeManagers) };
  } finally {
    pool.close();
  }
}
