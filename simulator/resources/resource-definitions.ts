import type { NodeView } from '../node/talos-host.ts';
import recorded from '../recordings/resource-definitions.json' with { type: 'json' };
import { type NodeResource, resource } from './node-resource.ts';
import { ResourceTable } from './resource-table.ts';
import { isSensitive, servedTypes } from './resource-types.ts';

interface Definition {
  readonly displayType: string;
  readonly defaultNamespace: string;
  readonly aliases: readonly string[];
  readonly skipAutomaticAliases?: boolean;
  readonly printColumns: readonly { readonly name: string; readonly jsonPath: string }[];
}

const known: Readonly<Record<string, Definition>> = recorded;

const tables = new Map<string, ResourceTable>();

/**
 * The aliases and print columns of each resource type, which `talosctl get` reads first. They are constant for a Talos
 * version.
 */
export function resourceDefinitions({ version, host }: NodeView): ResourceTable {
  const table = tables.get(version) ?? new ResourceTable(host.clock);
  if (!tables.has(version)) table.show(definitionsOf(version));
  tables.set(version, table);
  return table;
}

const definitionsOf = (version: string): readonly NodeResource[] =>
  ['Namespaces.meta.cosi.dev', 'ResourceDefinitions.meta.cosi.dev', ...servedTypes(version)].map((type) => {
    const definition = known[type] ?? plain(type);
    return resource('meta', 'ResourceDefinitions.meta.cosi.dev', type.toLowerCase(), {
      type,
      ...definition,
      allAliases: [...(definition.skipAutomaticAliases === true ? [] : namesOf(type)), ...definition.aliases],
      ...(isSensitive(type, version) ? { sensitivity: 'sensitive' } : {}),
    });
  });

/** `disks`, `disks.block` and `disks.block.talos` for `Disks.block.talos.dev`. */
function namesOf(type: string): readonly string[] {
  const parts = type.toLowerCase().split('.');
  return parts.slice(0, -1).map((_, last) => parts.slice(0, last + 1).join('.'));
}

/** A default definition for a type that the recorded Talos lacks. */
function plain(type: string): Definition {
  const displayType = (type.split('.')[0] ?? '').replace(/s$/, '');
  return { displayType, defaultNamespace: 'runtime', aliases: [displayType.toLowerCase()], printColumns: [] };
}
