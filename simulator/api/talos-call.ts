import type { DescMessage, DescService, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import type { status } from '@grpc/grpc-js';

/** A gRPC error that a handler returns to its caller. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly code: status;

  constructor(code: status, message: string) {
    super(message);
    this.code = code;
  }
}

/** The context of one API call. */
export interface TalosCall {
  /** Roles from the client certificate. */
  readonly roles: readonly string[];
  /** Aborted when the caller disconnects or the node's API stops. */
  readonly signal: AbortSignal;
  /** Schedules an effect to run after the reply is sent. */
  afterReply(effect: () => void): void;
}

/** Handlers by lowerCamelCase method name. An omitted method returns UNIMPLEMENTED. */
export type TalosHandlers<Service extends DescService> = {
  readonly [Name in keyof Service['method']]?: Service['method'][Name] extends {
    methodKind: infer Kind;
    input: infer Input extends DescMessage;
    output: infer Output extends DescMessage;
  }
    ? Kind extends 'unary'
      ? (request: MessageShape<Input>, call: TalosCall) => MessageInitShape<Output> | Promise<MessageInitShape<Output>>
      : Kind extends 'client_streaming'
        ? (requests: AsyncIterable<MessageShape<Input>>, call: TalosCall) => Promise<MessageInitShape<Output>>
        : (request: MessageShape<Input>, call: TalosCall) => AsyncIterable<MessageInitShape<Output>>
    : never;
};
