import { defineFault, type Fault, type FaultDefinition } from '../../../core/fault.ts';
import { dig, digList, digText } from '../kube-object.ts';

/** Describes a request for fault messages. */
export interface RequestContext {
  readonly server: string;
  /** The operation: `apply Deployment flux-system/flux`. */
  readonly what: string;
  /** The response may echo the request, so it must not be shown. */
  readonly isSecret: boolean;
}

type RequestFailure = RequestContext & { readonly why: string };
const stateUnknown = () => 'It is unknown whether the request took effect; retrying is safe.';
const nothingChanged = () => 'The API refused the request and changed nothing.';

const unreachable = defineFault<RequestFailure>('kube/unreachable', {
  kind: 'environment',
  title: ({ server, what, why }) => `The Kubernetes API at ${server} is unreachable (${what}): ${why}`,
  state: stateUnknown,
  remedy: ({ server }) => `Check that ${server} is reachable from here and that a control plane node is up.`,
});

const transient = { kind: 'environment', state: nothingChanged } as const;
const permanent = { kind: 'operator', state: nothingChanged } as const;
const title = ({ what, why }: RequestFailure) => `Kubernetes API request failed (${what}): ${why}`;
const define = (code: string, rest: Omit<FaultDefinition<RequestFailure>, 'title'>) =>
  defineFault(code, { title, ...rest });

const unavailable = define('kube/unavailable', {
  kind: 'environment',
  state: stateUnknown,
  remedy: () => 'Wait: the API server or one of its backends is not ready. If this persists, check the control plane.',
});
const notFound = define('kube/not-found', {
  ...transient,
  remedy: () => 'Wait: the kind is not served yet, or the namespace does not exist yet.',
});
const forbidden = define('kube/forbidden', {
  ...permanent,
  remedy: () => 'Use an administrator kubeconfig for this cluster.',
});
const rejected = define('kube/rejected', {
  ...permanent,
  remedy: () => 'Fix the object as the message describes. If Rackwright generated it, report a bug.',
});
const conflict = define('kube/conflict', {
  ...permanent,
  remedy: () =>
    'Decide which field manager should own these fields: remove them from the other manager, or leave the object to it. Rackwright does not force conflicts.',
});

/** Maps responses to faults. The first matching row wins. */
const responseFaults: readonly {
  readonly fits: (code: number, status: unknown) => boolean;
  readonly fault: (details: RequestFailure) => Fault;
}[] = [
  { fits: (code, status) => code === 409 && conflictsOf(status).length > 0, fault: conflict },
  { fits: (code, status) => code === 403 && hasCause(status, 'NamespaceTerminating'), fault: unavailable },
  // An API server that has just started authenticates users before it has loaded their permissions.
  {
    fits: (code, status) => code === 403 && /not yet ready to handle request/.test(digText(status, 'message') ?? ''),
    fault: unavailable,
  },
  { fits: (code) => code === 401 || code === 403, fault: forbidden },
  { fits: (code) => code === 404, fault: notFound },
  // 410: the snapshot behind a paged list has expired.
  { fits: (code) => code === 409 || code === 410 || code === 429 || code >= 500, fault: unavailable },
  { fits: () => true, fault: rejected },
];

/** Converts a non-2xx response to a fault. `status` is its body, normally a Kubernetes `Status`. */
export function faultFromResponse(request: RequestContext, code: number, status: unknown): Fault {
  const reason = digText(status, 'reason') ?? `HTTP ${code}`;
  const message = request.isSecret ? undefined : digText(status, 'message');
  const owners = request.isSecret ? [] : conflictsOf(status);
  const detail = message === undefined ? reason : `${reason}: ${message}`;
  const why = isUnknownKind(code, status)
    ? 'the server does not have this resource type'
    : owners.length > 0
      ? owners.join('; ')
      : detail;
  const row = responseFaults.find(({ fits }) => fits(code, status));
  return (row?.fault ?? rejected)({ ...request, why });
}

/** The fault for a request that got no response. */
export function unreachableFault(request: RequestContext, why: string, more: { isTimeout?: boolean } = {}): Fault {
  return unreachable({ ...request, why }, more);
}

/** Lists each field manager conflict as the API reports it: the manager and the field. */
function conflictsOf(status: unknown): string[] {
  return causesOf(status)
    .filter((cause) => dig(cause, 'reason') === 'FieldManagerConflict')
    .map((cause) => `${digText(cause, 'message') ?? 'conflict'} (${digText(cause, 'field') ?? 'unknown field'})`);
}

/** Extracts the field managers from the API's text in a `kube/conflict`. They are not available for a Secret. */
export function ownersIn({ message }: Pick<Fault, 'message'>): readonly string[] {
  const names = [...message.matchAll(/conflict with "([^"]+)"/g)].map(([, name = '']) => name);
  return names.length === 0 ? ['another field manager'] : [...new Set(names)];
}

/** An unknown group gives a plain-text 404. An unknown kind in a known group gives a `Status` that names no object. */
const isUnknownKind = (code: number, status: unknown) => code === 404 && dig(status, 'details', 'name') === undefined;

const causesOf = (status: unknown) => digList(status, 'details', 'causes');
const hasCause = (status: unknown, reason: string) => causesOf(status).some((cause) => dig(cause, 'reason') === reason);
