import { parse } from 'yaml';
import type { KubeObject } from '../../cluster/kube/kube-object.ts';
import { discoveryAt } from './kube-discovery.ts';
import { pageOf } from './kube-page.ts';
import { mismatch, type Route, routeOf } from './kube-route.ts';
import { proxyToService } from './kube-service-proxy.ts';
import { evictPod } from './objects/kube-evict.ts';
import { apiVersionOf, type KindInfo } from './objects/kube-kinds.ts';
import { mergePatch, strategicMergePatch } from './objects/kube-patch.ts';
import type { Write } from './objects/kube-server-fields.ts';
import { badRequest, invalid, KubeError, notFound } from './objects/kube-status.ts';
import type { KubeStore } from './objects/kube-store.ts';
import type { WatchOptions } from './watching/kube-watch-stream.ts';

export interface KubeRequestParts {
  readonly method: string;
  readonly url: URL;
  readonly body: string;
  readonly contentType: string;
  readonly userAgent: string;
  /** The API server's version. */
  readonly version: string;
}

export type KubeResponse =
  | { readonly kind: 'object'; readonly code: number; readonly object: object }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'watch'; readonly of: KindInfo; readonly options: WatchOptions };

/** Handles one Kubernetes API request. Errors are thrown as `KubeError`. */
export function handleKubeRequest(store: KubeStore, request: KubeRequestParts): KubeResponse {
  const parts = request.url.pathname.split('/').filter(Boolean).map(decodeURIComponent);
  const [root] = parts;
  if (['readyz', 'livez', 'healthz'].includes(root ?? '')) return { kind: 'text', text: 'ok' };
  if (root === 'metrics') return { kind: 'text', text: metricsOf(store) };
  if (root === 'version') {
    const [major = '', minor = ''] = request.version.slice(1).split('.');
    return object({ major, minor, gitVersion: request.version, platform: 'linux/amd64' });
  }
  const discovery = request.method === 'GET' ? discoveryAt(parts, store.kinds) : undefined;
  if (discovery !== undefined) return object(discovery);
  if (request.method === 'POST' && parts.at(-1) === 'eviction') {
    evictPod(store, mustRead(store, routeOf(parts.slice(0, -1), store.kinds)));
    return object({ apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Success', code: 201 }, 201);
  }
  if (request.method === 'GET' && parts.at(-1) === 'log') {
    const { uid = '' } = mustRead(store, routeOf(parts.slice(0, -1), store.kinds)).metadata;
    return { kind: 'text', text: store.workloads.printed.get(uid) ?? '' };
  }
  const ofService = proxyToService(store, request, parts);
  if (ofService !== undefined) return object(ofService.answer, ofService.status);
  const route = routeOf(parts, store.kinds);
  switch (request.method) {
    case 'GET':
      return route.name === undefined
        ? listOrWatch(store, route, request.url.searchParams)
        : object(mustRead(store, route));
    case 'POST':
      return object(store.create(route.kind, bodyFor(route, request), writeOf(route, request)), 201);
    case 'PUT':
      return object(store.replace(route.kind, bodyFor(route, request), writeOf(route, request)));
    case 'PATCH':
      return patch(store, route, request);
    case 'DELETE':
      if (route.name === undefined) throw methodNotAllowed();
      return object(store.delete(route.kind, route.namespace, route.name, isDryRun(request)));
    default:
      throw methodNotAllowed();
  }
}

/** Serves /metrics from the ConfigMap `deprecated-apis`, with which tests simulate the use of deprecated APIs. */
function metricsOf(store: KubeStore): string {
  const uses = store.find('v1', 'ConfigMap', 'deprecated-apis', 'kube-system') as { data?: object } | undefined;
  return Object.values(uses?.data ?? {}).join('\n');
}

const object = (value: object, code = 200): KubeResponse => ({ kind: 'object', code, object: value });
const methodNotAllowed = () =>
  new KubeError(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource');

function mustRead(store: KubeStore, { kind, namespace, name = '' }: Route): KubeObject {
  const found = store.read(kind, namespace, name);
  if (found === undefined) throw notFound(kind.group, kind.plural, name);
  return found;
}

function listOrWatch(store: KubeStore, { kind, namespace }: Route, query: URLSearchParams): KubeResponse {
  const text = (name: string) => query.get(name) ?? undefined;
  const [labelSelector, fieldSelector] = [text('labelSelector'), text('fieldSelector')];
  const selection = {
    ...(namespace === undefined ? {} : { namespace }),
    ...(labelSelector === undefined ? {} : { labelSelector }),
    ...(fieldSelector === undefined ? {} : { fieldSelector }),
  };
  if (query.get('watch') === 'true' || query.get('watch') === '1') {
    const options: WatchOptions = {
      ...selection,
      resourceVersion: query.get('resourceVersion') ?? '',
      bookmarks: query.get('allowWatchBookmarks') === 'true',
      initialEvents: query.get('sendInitialEvents') === 'true',
    };
    return { kind: 'watch', of: kind, options };
  }
  const { items, next } = pageOf(store.list(kind, selection), query);
  return object({
    apiVersion: apiVersionOf(kind),
    kind: `${kind.kind}List`,
    metadata: { resourceVersion: String(store.resourceVersion), continue: next },
    // As in Kubernetes, list items omit apiVersion and kind.
    items: items.map(({ apiVersion: _, kind: __, ...item }) => item),
  });
}

function patch(store: KubeStore, route: Route, request: KubeRequestParts): KubeResponse {
  const write = writeOf(route, request);
  const { kind, namespace, name = '' } = route;
  switch (request.contentType.split(';')[0]?.trim()) {
    case 'application/apply-patch+yaml': {
      if (request.url.searchParams.get('fieldManager') === null) {
        throw invalid('fieldManager: Required value: is required for apply patch');
      }
      const isNew = store.read(kind, namespace, name) === undefined;
      const force = request.url.searchParams.get('force') === 'true';
      return object(store.apply(kind, bodyFor(route, request), { ...write, force }), isNew ? 201 : 200);
    }
    case 'application/strategic-merge-patch+json':
      if (!isBuiltIn(kind)) throw unknownFormat();
      return replaced(store, route, request, strategicMergePatch);
    case 'application/merge-patch+json':
      return replaced(store, route, request, mergePatch);
    default:
      throw unknownFormat();
  }
}

function replaced(
  store: KubeStore,
  route: Route,
  request: KubeRequestParts,
  change: (target: unknown, patch: unknown) => unknown,
): KubeResponse {
  if (request.url.searchParams.has('force'))
    throw invalid('force: Forbidden: may not be specified for non-apply patch');
  const next = change(mustRead(store, route), parseBody(request)) as KubeObject;
  return object(store.replace(route.kind, next, writeOf(route, request)));
}

/** Only built-in kinds support strategic merge patches. */
const isBuiltIn = ({ group }: KindInfo) => !group.includes('.') || group.endsWith('.k8s.io');

const unknownFormat = () =>
  new KubeError(
    415,
    'UnsupportedMediaType',
    'the body of the request was in an unknown format - accepted media types include: application/merge-patch+json, application/apply-patch+yaml',
  );

function writeOf({ subresource }: Route, request: KubeRequestParts): Write {
  const named = request.url.searchParams.get('fieldManager');
  return {
    manager: named ?? request.userAgent.split('/')[0] ?? 'unknown',
    dryRun: isDryRun(request),
    ...(subresource === undefined ? {} : { subresource }),
  };
}

const isDryRun = (request: KubeRequestParts) => request.url.searchParams.get('dryRun') === 'All';

function parseBody({ body }: KubeRequestParts): unknown {
  try {
    return parse(body);
  } catch {
    throw badRequest('error decoding: the body is neither JSON nor YAML');
  }
}

/** The object in the request body, with the namespace and name from the path. */
function bodyFor(route: Route, request: KubeRequestParts): KubeObject {
  const body = parseBody(request);
  const why = mismatch(route, body);
  if (why !== undefined) throw badRequest(why);
  const sent = body as KubeObject & { readonly metadata?: object };
  const metadata = { ...sent.metadata, ...(route.name === undefined ? {} : { name: route.name }) };
  const name: unknown = metadata.name;
  if (typeof name !== 'string' || !/^[a-z0-9]([-a-z0-9.:]*[a-z0-9])?$/i.test(name)) {
    throw invalid(`${route.kind.kind} ${JSON.stringify(name)} is invalid: metadata.name: Invalid value`);
  }
  return {
    ...sent,
    metadata: { ...metadata, ...(route.namespace === undefined ? {} : { namespace: route.namespace }) },
  };
}
