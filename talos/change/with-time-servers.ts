import { Document } from 'yaml';
import { nodeAt } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { renderDocuments } from '../patch/patch-documents.ts';
import { setAt } from './component-images.ts';

/** Sets the NTP servers, in TimeSyncConfig or in `machine.time`. Returns `undefined` if they are already set. */
export function withTimeServers(config: string, servers: readonly string[]): string | undefined {
  const { documents } = parseDocuments(config);
  const own = documents.find(({ kind }) => kind === 'TimeSyncConfig');
  const root = (own ?? documents.find(({ kind }) => kind === ''))?.root;
  if (root === undefined) return undefined;
  const path = own === undefined ? ['machine', 'time'] : ['ntp'];
  if (JSON.stringify(nodeAt(root, ...path, 'servers')) === JSON.stringify(servers)) return undefined;
  if (nodeAt(root, ...path) === undefined) setAt(root, path, new Document().createNode({ servers }));
  else setAt(root, [...path, 'servers'], new Document().createNode(servers));
  return renderDocuments(documents);
}
