import type { Clock, Random } from '../../../core/ports.ts';
import { seconds } from '../../../core/values/millis.ts';
import type { TalosRole } from '../client-files/talos-roles.ts';
import type { TalosSecrets } from '../secrets/talos-secrets.ts';
import type { TalosKeys } from '../talos-keys.ts';
import { createLeaf } from './certificate.ts';

/** One year, the default lifetime in talosctl. */
const defaultLifetimeHours = 8_760;
/** Allows for clock skew: a machine rejects a certificate that is not yet valid by its own clock. */
const backdated = seconds(10);

function backdate(now: Date): Date {
  const then = structuredClone(now);
  then.setTime(now.getTime() - backdated);
  return then;
}

/** Issues a Talos API client certificate offline, with a new private key. */
export async function createClientKeys(
  secrets: Pick<TalosSecrets, 'osCa'>,
  { roles, hours = defaultLifetimeHours }: { roles: readonly TalosRole[]; hours?: number },
  ports: { clock: Clock; random: Random },
): Promise<TalosKeys> {
  const leaf = await createLeaf(
    { authority: secrets.osCa, organizations: [...roles].sort(), usage: 'client', hours },
    { ...ports, clock: { now: () => backdate(ports.clock.now()) } },
  );
  return { ca: secrets.osCa.crt, cert: leaf.crt, key: leaf.key };
}

/** Issues a Talos API client certificate with the role `os:admin`, which allows everything. */
export const createAdminKeys = (
  secrets: Pick<TalosSecrets, 'osCa'>,
  ports: { clock: Clock; random: Random },
): Promise<TalosKeys> => createClientKeys(secrets, { roles: ['os:admin'] }, ports);
