import type { ServerResponse } from 'node:http';
import type { KubeObject } from '../../../cluster/kube/kube-object.ts';
import { type Selection, selects } from '../kube-selector.ts';
import { apiVersionOf, type KindInfo } from '../objects/kube-kinds.ts';
import { KubeError, statusOf } from '../objects/kube-status.ts';
import type { KubeStore } from '../objects/kube-store.ts';
import { resourceOf } from '../objects/object-index.ts';
import type { Change } from './kube-watch-log.ts';

export interface WatchOptions extends Selection {
  /** Empty or `0` starts with the current objects. */
  readonly resourceVersion: string;
  readonly bookmarks: boolean;
  /** Requests the initial state, terminated by an annotated bookmark. */
  readonly initialEvents: boolean;
}

/** Streams changes as JSON lines until the client disconnects or `end` is called, which sends a final bookmark. */
export function streamWatch(
  store: KubeStore,
  kind: KindInfo,
  options: WatchOptions,
  response: ServerResponse,
): { end(): void } {
  response.writeHead(200, { 'content-type': 'application/json', 'transfer-encoding': 'chunked' });
  response.flushHeaders();
  const send = (type: string, object: unknown) => response.write(`${JSON.stringify({ type, object })}\n`);
  const bookmark = (annotations?: Record<string, string>) => {
    const metadata = { resourceVersion: String(store.resourceVersion), ...(annotations && { annotations }) };
    if (options.bookmarks) send('BOOKMARK', { apiVersion: apiVersionOf(kind), kind: kind.kind, metadata });
  };
  const isSelected = selects(options);
  const notify = (change: Change) => {
    if (change.resource !== resourceOf(kind)) return;
    const type = typeFor(change, isSelected);
    if (type !== undefined) send(type, { ...change.object, apiVersion: apiVersionOf(kind) });
  };

  let unfollow = () => {};
  const isFromNow = options.initialEvents || options.resourceVersion === '' || options.resourceVersion === '0';
  try {
    if (isFromNow) {
      for (const object of store.list(kind, options)) send('ADDED', object);
      bookmark({ 'k8s.io/initial-events-end': 'true' });
    }
    unfollow = store.log.follow(isFromNow ? store.resourceVersion : Number(options.resourceVersion), notify);
  } catch (thrown) {
    if (!(thrown instanceof KubeError)) throw thrown;
    send('ERROR', statusOf(thrown));
    response.end();
  }
  response.on('close', unfollow);
  return {
    end() {
      unfollow();
      if (response.writableEnded) return;
      bookmark();
      response.end();
    },
  };
}

/** An object that enters the selection is ADDED for the watcher; one that leaves it is DELETED. */
function typeFor(
  { type, object, before }: Change,
  isSelected: (object: KubeObject) => boolean,
): Change['type'] | undefined {
  const is = isSelected(object);
  const was = before !== undefined && isSelected(before);
  if (type === 'DELETED') return was ? 'DELETED' : undefined;
  if (is) return was ? 'MODIFIED' : 'ADDED';
  return was ? 'DELETED' : undefined;
}
