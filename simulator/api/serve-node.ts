import { create, type DescMessage, type DescMethod, type DescService, type Message } from '@bufbuild/protobuf';
import {
  type Metadata,
  type ServerUnaryCall,
  type ServerWritableStream,
  type ServiceError,
  type sendUnaryData,
  status,
  type UntypedServiceImplementation,
} from '@grpc/grpc-js';
import { merge } from '../network/message-queue.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { connectionLost } from './proxy-backend.ts';
import type { ResponseDelay } from './response-delay.ts';
import { authorizeCall, type CallWithPeer, checkCertificateValidity, rolesOf } from './talos-access.ts';
import { Refusal, type TalosCall, type TalosHandlers } from './talos-call.ts';
import { routeOf, type Target } from './talos-routing.ts';

type AnyHandler = (request: unknown, call: TalosCall) => unknown;
type Incoming = CallWithPeer & { readonly metadata: Metadata } & AbortableCall;
interface AbortableCall {
  on(event: 'cancelled' | 'close', listener: () => void): unknown;
}

/**
 * Adapts a node's handlers to a grpc-js service. Adds authorization, routing by the `node` and `nodes` metadata, and
 * the per-node envelope of multi-node responses.
 */
export function serveNode<Service extends DescService>(
  node: TalosNode,
  service: Service,
  handlersOf: (node: TalosNode) => TalosHandlers<Service>,
): UntypedServiceImplementation {
  const known = handlersOf(node) as Record<string, AnyHandler | undefined>;
  const implemented = service.methods.filter(({ localName }) => known[localName] !== undefined);
  return Object.fromEntries(
    implemented.map((method) => [method.localName, new MethodAdapter(node, method, handlersOf as never).handler]),
  ) as UntypedServiceImplementation;
}

class MethodAdapter {
  readonly #node: TalosNode;
  readonly #method: DescMethod;
  readonly #handlersOf: (node: TalosNode) => Record<string, AnyHandler | undefined>;

  constructor(node: TalosNode, method: DescMethod, handlersOf: (node: TalosNode) => Record<string, AnyHandler>) {
    this.#node = node;
    this.#method = method;
    this.#handlersOf = handlersOf;
  }

  get handler(): (call: never, reply: never) => void {
    const isStream = this.#method.methodKind === 'server_streaming';
    return (isStream ? this.#answerStream : this.#answerOnce) as (call: never, reply: never) => void;
  }

  readonly #answerOnce = (
    call: Incoming & Partial<ServerUnaryCall<Message, Message>> & AsyncIterable<Message>,
    reply: sendUnaryData<Message>,
  ): void => {
    const effects: (() => void)[] = [];
    const context = this.#contextOf(call, effects);
    const request = this.#method.methodKind === 'unary' ? call.request : call;
    const answer = async () => {
      if (this.#node.responseDelay !== undefined) await this.#delay(this.#node.responseDelay, context);
      const route = this.#route(call);
      if (route.kind === 'one') return this.#message(await this.#call(route.target, request, context));
      const all = await Promise.all(route.targets.map((target) => this.#askForMany(target, request, context)));
      return this.#message({ messages: all.flat() });
    };
    answer().then(
      (message) => {
        reply(null, message);
        for (const effect of effects) effect();
      },
      (reason: unknown) => reply(serviceError(reason)),
    );
  };

  readonly #answerStream = (call: Incoming & ServerWritableStream<Message, Message>): void => {
    const context = this.#contextOf(call, []);
    const answer = async () => {
      if (this.#node.responseDelay !== undefined) await this.#delay(this.#node.responseDelay, context);
      const route = this.#route(call);
      const messages =
        route.kind === 'one'
          ? this.#stream(route.target, call.request, context)
          : merge(route.targets.map((target) => this.#streamForMany(target, call.request, context)));
      for await (const message of messages) {
        if (context.signal.aborted) return;
        if (!call.write(this.#message(message))) await drained(call, context.signal);
      }
    };
    answer().then(
      () => call.end(),
      (reason: unknown) => call.emit('error', serviceError(reason)),
    );
  };

  async #delay(delayOf: ResponseDelay, { signal }: TalosCall): Promise<void> {
    const delay = delayOf(this.#method.name);
    if (delay > 0) await this.#node.host.clock.sleep(delay, signal);
    if (signal.aborted) throw new Refusal(status.CANCELLED, 'context canceled');
  }

  #route(call: Incoming) {
    checkCertificateValidity(call, this.#node);
    return routeOf(this.#node, this.#method.parent.typeName, call.metadata);
  }

  #message(init: object): Message {
    return create<DescMessage>(this.#method.output, init as never);
  }

  #handlerOf(target: Target, { roles }: TalosCall): AnyHandler {
    const { node } = target;
    if (node instanceof Refusal) throw node;
    if (target.gone?.aborted === true) throw connectionLost();
    authorizeCall(node, `${this.#method.parent.typeName}/${this.#method.name}`, roles);
    const handler = this.#handlersOf(node)[this.#method.localName];
    if (handler === undefined) throw new Refusal(status.UNIMPLEMENTED, `method ${this.#method.name} not implemented`);
    return handler;
  }

  async #call(target: Target, request: unknown, context: TalosCall): Promise<object> {
    const answer = (await this.#handlerOf(target, context)(request, context)) as object;
    if (target.gone?.aborted === true) throw connectionLost();
    return answer;
  }

  /** Calls one target of a multi-node request and returns its messages or its error. */
  async #askForMany(target: Target, request: unknown, context: TalosCall): Promise<object[]> {
    try {
      const { messages = [] } = (await this.#call(target, request, context)) as { messages?: object[] };
      return messages.map((message) => withHostname(target.name, message));
    } catch (reason) {
      return [{ metadata: failureOf(target.name, reason) }];
    }
  }

  async *#stream(target: Target, request: unknown, context: TalosCall): AsyncGenerator<object, void> {
    const signal = target.gone === undefined ? context.signal : AbortSignal.any([context.signal, target.gone]);
    const messages = this.#handlerOf(target, context)(request, { ...context, signal }) as AsyncIterable<object>;
    yield* messages;
    if (target.gone?.aborted === true) throw connectionLost();
  }

  async *#streamForMany(target: Target, request: unknown, context: TalosCall): AsyncGenerator<object, void> {
    try {
      for await (const message of this.#stream(target, request, context)) {
        yield withHostname(target.name, message);
      }
    } catch (reason) {
      yield { metadata: failureOf(target.name, reason) };
    }
  }

  #contextOf(call: Incoming, effects: (() => void)[]): TalosCall {
    const left = new AbortController();
    // An explicit reason keeps Node from building an Error with a stack trace for every call.
    const leave = () => left.abort('the call has ended');
    call.on('cancelled', leave);
    call.on('close', leave);
    return {
      roles: rolesOf(call, this.#node),
      signal: left.signal,
      afterReply: (effect) => void effects.push(effect),
    };
  }
}

/** Adds the responding hostname. Clears `$typeName` so that nested values are converted to messages too. */
function withHostname(hostname: string, message: object): object {
  return { ...message, $typeName: undefined, metadata: { hostname } };
}

const drained = (call: ServerWritableStream<Message, Message>, signal: AbortSignal) =>
  new Promise<void>((resolve) => {
    call.once('drain', () => resolve());
    signal.addEventListener('abort', () => resolve(), { once: true });
    if (signal.aborted) resolve();
  });

/** Any error other than a `Refusal` is a simulator bug and is reported like a Go panic. */
function serviceError(reason: unknown): Partial<ServiceError> {
  if (reason instanceof Refusal) return { code: reason.code, details: reason.message };
  return {
    code: status.INTERNAL,
    details: `panic: ${reason instanceof Error ? (reason.stack ?? '') : String(reason)}`,
  };
}

function failureOf(hostname: string, reason: unknown): object {
  const { code, details: message } = serviceError(reason);
  return {
    hostname,
    error: `rpc error: code = ${status[code ?? 2]} desc = ${message ?? ''}`,
    status: { code, message },
  };
}
