import { isMap, parseDocument } from 'yaml';
import { talosconfigInvalid } from '../certificates/pki-faults.ts';
import { splitPem } from '../certificates/split-pem.ts';
import { parseTalosconfig } from './parse-talosconfig.ts';
import { renderTalosconfig, type TalosconfigRequest, talosconfigContext } from './render-talosconfig.ts';

/**
 * Merges a context into an existing talosconfig and makes it current. Other contexts and comments are preserved. A
 * context with the same name is replaced if it trusts one of the same CAs; otherwise the new one gets a numeric suffix,
 * as with `talosctl config merge`. Throws `talos/talosconfig-invalid`.
 */
export function mergeTalosconfig(existing: string, ours: TalosconfigRequest): { text: string; context: string } {
  if (existing.trim() === '') return { text: renderTalosconfig(ours), context: ours.cluster };
  const { contexts } = parseTalosconfig(existing);
  const others = new Map(contexts.map(({ name, keys }) => [name, keys?.ca]));
  const isFree = (name: string) =>
    !others.has(name) ||
    others.get(name) === ours.keys.ca ||
    splitPem(others.get(name) ?? '').some((one) => ours.keys.ca.includes(one));
  let context = ours.cluster;
  for (let number = 1; !isFree(context); number += 1) context = `${ours.cluster}-${number}`;

  const document = parseDocument(existing, { logLevel: 'error' });
  if (!isMap(document.contents)) throw talosconfigInvalid({ reasons: ['it is not a mapping'] });
  if (!isMap(document.get('contexts'))) document.set('contexts', document.createNode({}));
  document.set('context', context);
  document.setIn(['contexts', context], document.createNode(talosconfigContext(ours)));
  return { text: document.toString({ indent: 4, lineWidth: 0, flowCollectionPadding: false }), context };
}
