/** Leaves room for a service name in the names that Flux generates, which become labels of at most 63 characters. */
const longestPath = 24;

/** Validates a tenant path. `acme-shop` is the tenant `shop` inside `acme`. */
export const isTenantPath = (path: string): boolean =>
  path.length <= longestPath && /^[a-z][a-z0-9]*(-[a-z][a-z0-9]*)*$/.test(path);

export const tenantPathForm = `at most ${longestPath} lower-case letters and digits in total, with a dash only between a parent and a child tenant`;

export const tenantNamespace = (path: string): string => `tenant-${path}`;

/** The tenant's folder in the Flux repository. The folders of its services are next to it. */
export const tenantFolder = (path: string): string => `tenants/${path}/tenant`;

/** Lists the tenant's ancestors, outermost first, followed by the tenant itself. */
export const lineageOf = (path: string): readonly string[] =>
  path.split('-').map((_, at, names) => names.slice(0, at + 1).join('-'));
