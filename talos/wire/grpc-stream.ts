import type { DescMessage, DescMethod, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import { create } from '@bufbuild/protobuf';
import type { ClientReadableStream } from '@grpc/grpc-js';
import { type CallAttempt, startAttempt } from './call-attempt.ts';
import { CallDeadline, type CallOptions } from './call-deadline.ts';
import { envelopeError } from './envelope-error.ts';
import { contextOf, withFailover } from './grpc-call.ts';
import type { GrpcChannel } from './grpc-channel.ts';
import { faultOfGrpc } from './grpc-fault.ts';
import { grpcMethod } from './grpc-service.ts';

type ServerStream<Input extends DescMessage, Output extends DescMessage> = DescMethod & {
  methodKind: 'server_streaming';
  input: Input;
  output: Output;
};

export interface StreamOptions extends CallOptions {
  /** The stream never ends by itself, so the deadline applies only to its first message. */
  readonly isEndless?: boolean;
}

/**
 * Makes a server-streaming call and yields its messages. Throws a fault from talos-faults.ts if the stream fails, even
 * midway. Leaving the loop cancels the call.
 */
export async function* openServerStream<Input extends DescMessage, Output extends DescMessage>(
  channel: GrpcChannel,
  method: ServerStream<Input, Output>,
  request: MessageInitShape<Input>,
  options: StreamOptions = {},
): AsyncGenerator<MessageShape<Output>, void, undefined> {
  const { budget, isEndless } = options;
  const end = new CallDeadline(options, isEndless ? 'first' : budget === undefined ? 'silence' : 'whole', channel);
  const context = contextOf(channel, method, options);
  let hasStarted = false;
  try {
    for (let number = 1; ; number += 1) {
      const attempt = await startAttempt({ channel, end, context, number });
      const call = startCall(attempt, { method, request, options });
      // After the loop exits, the cancellation error would otherwise be unhandled.
      call.on('error', () => undefined);
      end.attach(call);
      try {
        for await (const message of call as AsyncIterable<MessageShape<Output>>) {
          hasStarted = true;
          end.pauseIdleTimeout();
          const error = envelopeError(message);
          if (error !== undefined) throw faultOfGrpc(error, context);
          yield message;
          attempt.restartWait();
          end.resumeIdleTimeout();
        }
        return;
      } catch (thrown) {
        attempt.throwUnlessRepeatable(thrown, !hasStarted);
      } finally {
        call.cancel();
        attempt.close();
      }
    }
  } finally {
    end.close();
  }
}

/**
 * Makes a server-streaming call and collects all its messages. Most calls are short lists, so this avoids the cost of
 * iterating over the stream.
 */
export function callServerStream<Input extends DescMessage, Output extends DescMessage>(
  channel: GrpcChannel,
  method: ServerStream<Input, Output>,
  request: MessageInitShape<Input>,
  options: CallOptions = {},
): Promise<MessageShape<Output>[]> {
  const end = new CallDeadline(options, options.budget === undefined ? 'silence' : 'whole', channel);
  const context = contextOf(channel, method, options);
  const collect = (attempt: CallAttempt) =>
    new Promise<MessageShape<Output>[]>((resolve, reject) => {
      const messages: MessageShape<Output>[] = [];
      const call = startCall(attempt, { method, request, options });
      end.attach(call);
      call.on('data', (message: MessageShape<Output>) => {
        end.resumeIdleTimeout();
        messages.push(message);
        const error = envelopeError(message);
        if (error === undefined) return;
        reject(faultOfGrpc(error, context));
        call.cancel();
      });
      // grpc-js emits a failed call's error before its end.
      call.on('error', reject).on('end', () => resolve(messages));
    });
  return withFailover(channel, end, context, collect);
}

function startCall<Input extends DescMessage, Output extends DescMessage>(
  { client, metadata }: CallAttempt,
  {
    method,
    request,
    options,
  }: { method: ServerStream<Input, Output>; request: MessageInitShape<Input>; options: CallOptions },
): ClientReadableStream<MessageShape<Output>> {
  const { path, requestSerialize, responseDeserialize } = grpcMethod(method);
  const deserialize = (bytes: Buffer) => {
    options.budget?.spend(bytes.length);
    return responseDeserialize(bytes);
  };
  const sent = create(method.input, request);
  return client.makeServerStreamRequest(path, requestSerialize, deserialize, sent, metadata);
}
