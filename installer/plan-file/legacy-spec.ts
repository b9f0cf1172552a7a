import { isDeepStrictEqual } from 'node:util';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { rackJsonSchema } from '../../rack/file/rack-json-schema.ts';

const under = (parents: readonly string[], keys: string): readonly string[] =>
  parents.flatMap((parent) => keys.split(' ').map((key) => `${parent}.${key}`));

/** The keys that had a default in the first builds with plan files. `*` is any list item or map value. */
const firstDefaults: readonly string[] = [
  ...under([''], 'cluster machines'),
  ...under(['.network'], 'nameservers timeServers'),
  ...under(['.boot'], 'uki assets.architectures through localDisk maintenanceConfig ports interfaces allowInterfaces'),
  ...under(['.boot'], 'singleTftpPort dhcp leaseMinutes besideOtherDhcp relayedPools'),
  ...under(['.boot.ports'], 'dhcp proxyDhcp tftp http'),
  ...under(['.cluster'], 'cni podSubnet serviceSubnet dnsDomain scheduleOnControlPlanes'),
  ...under(['.classes.*.network.bond', '.machines.*.network.bond'], 'name miimonMs'),
  ...under(['.flux.source'], 'path insecure'),
  '.registries.mirrors.*.fallback',
];

/** The keys that had a default in 0.1.0. */
const releasedDefaults: readonly string[] = [
  ...firstDefaults,
  ...under([''], 'boot.relays machines.*.bmc.through hooks.*.minutes storage.driver'),
  ...under(['.classes.*.storage.*', '.machines.*.storage.*'], 'name kind mirror'),
  ...under(['.backups'], 'everyHours keep bucket.region'),
  ...under(['.platform'], 'with without values serviceAddresses pins.digests source.insecure'),
];

interface Schema {
  readonly default?: unknown;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
}

/**
 * Returns the parsed rack file as 0.1.0 and as the builds before it would have had it: without the defaults that were
 * added since. Their plan files have a digest of that form.
 */
export function legacySpecs(spec: RackSpec): readonly unknown[] {
  const schema = rackJsonSchema() as Schema;
  return [releasedDefaults, firstDefaults].map((known) => withoutNewDefaults(spec, [schema], '', new Set(known)));
}

function withoutNewDefaults(
  value: unknown,
  schemas: readonly Schema[],
  path: string,
  known: ReadonlySet<string>,
): unknown {
  if (typeof value !== 'object' || value === null || schemas.length === 0) return value;
  const variants = schemas.flatMap(variantsOf);
  if (Array.isArray(value)) {
    const items = variants.flatMap(({ items }) => items ?? []);
    return value.map((item) => withoutNewDefaults(item, items, `${path}.*`, known));
  }
  const others = variants.flatMap(({ additionalProperties: one }) => (typeof one === 'object' ? one : []));
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, given]) => {
      const named = variants.flatMap(({ properties }) => properties?.[key] ?? []);
      const [inner, at] = named.length > 0 ? [named, `${path}.${key}`] : [others, `${path}.*`];
      const retained = withoutNewDefaults(given, inner, at, known);
      const isDefault = named.some((one) => 'default' in one && isDeepStrictEqual(one.default, retained));
      return isDefault && !known.has(at) ? [] : [[key, retained]];
    }),
  );
}

const variantsOf = (schema: Schema): readonly Schema[] => [
  schema,
  ...[...(schema.anyOf ?? []), ...(schema.oneOf ?? [])].flatMap(variantsOf),
];
