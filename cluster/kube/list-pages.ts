import { digList, digText, type KubeObject } from './kube-object.ts';
import type { KubeTransport } from './wire/kube-transport.ts';

/** The chunk size of kubectl. */
const pageSize = 500;

/**
 * Lists a collection in pages, each with its own deadline. All pages are from the same snapshot. If the API server has
 * discarded it meanwhile, this throws `kube/unavailable`; a partial list is never returned.
 */
export async function listPages(
  transport: Pick<KubeTransport, 'sendForJson'>,
  {
    path,
    what,
    fieldSelector,
    labelSelector,
  }: {
    readonly path: string;
    readonly what: string;
    readonly fieldSelector?: string;
    readonly labelSelector?: string | undefined;
  },
  signal?: AbortSignal,
): Promise<readonly KubeObject[]> {
  const items: KubeObject[] = [];
  const query = new URLSearchParams({
    ...(fieldSelector === undefined ? {} : { fieldSelector }),
    ...(labelSelector === undefined ? {} : { labelSelector }),
    limit: `${pageSize}`,
  });
  for (;;) {
    const page = await transport.sendForJson({ method: 'GET', path: `${path}?${query.toString()}`, what }, signal);
    for (const item of digList(page, 'items')) items.push(item as KubeObject);
    const token = digText(page, 'metadata', 'continue') ?? '';
    if (token === '') return items;
    query.set('continue', token);
  }
}
