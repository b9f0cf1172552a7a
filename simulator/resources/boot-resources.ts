import type { NodeView } from '../node/talos-host.ts';
import { type NodeResource, resource } from './node-resource.ts';

/** The booted entry and the META keys. An uninstalled machine has neither. */
export const bootResources = ({ bootedEntry, meta }: NodeView): readonly NodeResource[] => [
  ...(bootedEntry === undefined
    ? []
    : [resource('runtime', 'BootedEntries.talos.dev', 'bootedentry', { bootedEntry })]),
  ...[...(meta ?? [])].map(([key, value]) =>
    resource('runtime', 'MetaKeys.runtime.talos.dev', `0x${key.toString(16).padStart(2, '0')}`, {
      value: Buffer.from(value).toString(),
    }),
  ),
];
