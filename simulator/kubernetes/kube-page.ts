import type { KubeObject } from '../../cluster/kube/kube-object.ts';

const keyOf = ({ metadata: { namespace = '', name } }: KubeObject) => `${namespace}/${name}`;

/**
 * Applies `limit` and `continue` to a list. As in Kubernetes, the token names the last key of the previous page. Unlike
 * there, later pages are not read from the snapshot of the first.
 */
export function pageOf(
  all: readonly KubeObject[],
  query: URLSearchParams,
): { readonly items: readonly KubeObject[]; readonly next?: string } {
  const limit = Number(query.get('limit') ?? 0) || Infinity;
  const after = Buffer.from(query.get('continue') ?? '', 'base64url').toString();
  if (after === '' && all.length <= limit) return { items: all };
  const rest = all.filter((one) => keyOf(one) > after).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  const items = rest.slice(0, limit);
  const last = items.at(-1);
  return last === undefined || rest.length <= limit
    ? { items }
    : { items, next: Buffer.from(keyOf(last)).toString('base64url') };
}
