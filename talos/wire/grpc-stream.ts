import type { DescMessage, DescMethod, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import { create } from '@bufbuild/protobuf';
import { CallDeadline, type CallOptions } from './call-deadline.ts';
import { envelopeError } from './envelope-error.ts';
import { contextOf, faultOfCall, onFailure, routingMetadata, throwIfClosed } from './grpc-call.ts';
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
  const { path, requestSerialize, responseDeserialize } = grpcMethod(method);
  const { budget, isEndless } = options;
  const deserialize = (bytes: Buffer) => {
    budget?.spend(bytes.length);
    return responseDeserialize(bytes);
  };
  const end = new CallDeadline(options, isEndless ? 'first' : budget === undefined ? 'silence' : 'whole', channel);
  const context = contextOf(channel, method, options);
  let hasStarted = false;
  try {
    for (let left = channel.endpointCount; ; left -= 1) {
      throwIfClosed(channel, context);
      const { line } = channel;
      let bytesReadBefore = line.connection.bytesRead;
      const sent = create(method.input, request);
      const call = line.client.makeServerStreamRequest(
        path,
        requestSerialize,
        deserialize,
        sent,
        routingMetadata(channel),
      );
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
          bytesReadBefore = line.connection.bytesRead;
          end.resumeIdleTimeout();
        }
        return;
      } catch (thrown) {
        const again = onFailure(thrown, { channel, line, end, bytesReadBefore });
        if (hasStarted || left <= 1 || again === 'stop') throw faultOfCall(thrown, end, context);
      } finally {
        call.cancel();
      }
    }
  } finally {
    end.close();
  }
}

/** Makes a server-streaming call and collects all its messages. */
export async function callServerStream<Input extends DescMessage, Output extends DescMessage>(
  channel: GrpcChannel,
  method: ServerStream<Input, Output>,
  request: MessageInitShape<Input>,
  options: CallOptions = {},
): Promise<MessageShape<Output>[]> {
  return Array.fromAsync(openServerStream(channel, method, request, options));
}
