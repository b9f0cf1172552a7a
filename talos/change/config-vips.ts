import { isMap, isScalar, isSeq } from 'yaml';
import { nodeAt } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';

/** Lists the VIPs that a machine with this config can hold, from both the legacy and the multi-document syntax. */
export const vipsInConfig = (config: string): readonly string[] =>
  parseDocuments(config)
    .documents.flatMap(({ kind, root }) => {
      if (kind === 'Layer2VIPConfig') return [nodeAt(root, 'name')];
      const links = mapsIn(nodeAt(root, 'machine', 'network', 'interfaces'));
      return [...links, ...links.flatMap((link) => mapsIn(nodeAt(link, 'vlans')))].map((link) =>
        nodeAt(link, 'vip', 'ip'),
      );
    })
    .flatMap((node) => (isScalar(node) ? [String(node.value)] : []));

const mapsIn = (list: unknown) => (isSeq(list) ? list.items.filter((item) => isMap(item)) : []);
