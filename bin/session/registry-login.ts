import type { World } from './world.ts';

/** Who may use the operator's own registry, as this process was told. */
export function registryLogin({ env }: Pick<World, 'env'>) {
  const [user, password] = [env['RACKWRIGHT_REGISTRY_USER'], env['RACKWRIGHT_REGISTRY_PASSWORD']];
  return user === undefined || password === undefined ? undefined : { user, password };
}
