/** An API resource from discovery. */
export interface Resource {
  readonly kind: string;
  /** The plural name used in paths: `deployments`. */
  readonly name: string;
  readonly namespaced: boolean;
}

/** Guesses the resource of an unknown kind, so that the request is sent and the API's 404 becomes the fault. */
export const unknownResource = (kind: string): Resource => ({ kind, name: `${kind.toLowerCase()}s`, namespaced: true });

/** The root path of an API version such as `apps/v1`. */
export const rootOf = (apiVersion: string) => `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;

/** The path of one object, or of the collection if there is no name. */
export function pathOf(apiVersion: string, resource: Resource, namespace?: string, name?: string): string {
  const parts = [rootOf(apiVersion)];
  const where = namespace ?? (name === undefined ? undefined : 'default');
  if (resource.namespaced && where !== undefined) parts.push('namespaces', encodeURIComponent(where));
  parts.push(resource.name);
  if (name !== undefined) parts.push(encodeURIComponent(name));
  return parts.join('/');
}
