import type { World } from './world.ts';

/** Returns the registry credentials from the environment. */
export function registryLogin({ env }: Pick<World, 'env'>) {
  const [user, password] = [env['RACKWRIGHT_REGISTRY_USER'], env['RACKWRIGHT_REGISTRY_PASSWORD']];
  return user === undefined || password === undefined ? undefined : { user, password };
}
