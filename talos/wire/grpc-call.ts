import type { DescMessage, DescMethod, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import { create } from '@bufbuild/protobuf';
import { Fault } from '../../core/fault.ts';
import { MachineService } from '../gen/machine/machine_pb.ts';
import { type CallAttempt, startAttempt } from './call-attempt.ts';
import { CallDeadline, type CallOptions } from './call-deadline.ts';
import { envelopeError } from './envelope-error.ts';
import type { GrpcChannel } from './grpc-channel.ts';
import { type FaultContext, faultOfGrpc } from './grpc-fault.ts';
import { grpcMethod } from './grpc-service.ts';
import { retryActionOf } from './retry-rules.ts';

/** Calls that take the machine down, and its connection with it. */
const disruptiveCalls: ReadonlySet<DescMethod> = new Set([
  MachineService.method.reboot,
  MachineService.method.shutdown,
  MachineService.method.reset,
  MachineService.method.rollback,
  MachineService.method.upgrade,
]);

type Unary<Input extends DescMessage, Output extends DescMessage> = DescMethod & {
  methodKind: 'unary';
  input: Input;
  output: Output;
};
type ClientStream<Input extends DescMessage, Output extends DescMessage> = DescMethod & {
  methodKind: 'client_streaming';
  input: Input;
  output: Output;
};

/** Makes a unary call. Rejects with a fault from talos-faults.ts, also if an OK response carries an error. */
export function callUnary<Input extends DescMessage, Output extends DescMessage>(
  channel: GrpcChannel,
  method: Unary<Input, Output>,
  request: MessageInitShape<Input>,
  options: CallOptions = {},
): Promise<MessageShape<Output>> {
  const { path, requestSerialize, responseDeserialize } = grpcMethod(method);
  if (disruptiveCalls.has(method)) channel.retire();
  const end = new CallDeadline(options, 'answer', channel);
  return withFailover(channel, end, contextOf(channel, method, options), ({ client, metadata }) => {
    const answer = Promise.withResolvers<MessageShape<Output>>();
    const sent = create(method.input, request);
    const call = client.makeUnaryRequest(
      path,
      requestSerialize,
      responseDeserialize,
      sent,
      metadata,
      (error, response) => {
        if (error !== null) answer.reject(error);
        else if (response !== undefined) answer.resolve(response);
      },
    );
    end.attach(call);
    return answer.promise;
  });
}

/** Like `callUnary`, but returns `undefined` if the retry rules classify the failure as already done. */
export async function ensureUnary<Input extends DescMessage, Output extends DescMessage>(
  channel: GrpcChannel,
  method: Unary<Input, Output>,
  request: MessageInitShape<Input>,
  options: CallOptions = {},
): Promise<MessageShape<Output> | undefined> {
  try {
    return await callUnary(channel, method, request, options);
  } catch (thrown) {
    if (thrown instanceof Fault && retryActionOf(thrown) === 'done') return undefined;
    throw thrown;
  }
}

/** Makes a client-streaming call with backpressure: the next request is pulled only after the previous one was sent. */
export function callClientStream<Input extends DescMessage, Output extends DescMessage>(
  channel: GrpcChannel,
  method: ClientStream<Input, Output>,
  requests: AsyncIterable<MessageInitShape<Input>>,
  options: CallOptions = {},
): Promise<MessageShape<Output>> {
  const { path, requestSerialize, responseDeserialize } = grpcMethod(method);
  const end = new CallDeadline(options, 'silence', channel);
  let isTaken = false;
  return withFailover(
    channel,
    end,
    contextOf(channel, method, options),
    async ({ client, metadata }) => {
      const answer = Promise.withResolvers<MessageShape<Output>>();
      const call = client.makeClientStreamRequest(
        path,
        requestSerialize,
        responseDeserialize,
        metadata,
        (error, response) => {
          if (error !== null) answer.reject(error);
          else if (response !== undefined) answer.resolve(response);
        },
      );
      end.attach(call);
      // A response that arrives before everything is sent is a refusal, so the rest is dropped.
      let isAnswered = false;
      const settled = answer.promise.finally(() => {
        isAnswered = true;
      });
      settled.catch(() => undefined);
      const send = async () => {
        // Time spent waiting for the next request does not count toward the idle timeout.
        end.pauseIdleTimeout();
        for await (const request of requests) {
          isTaken = true;
          if (isAnswered) return;
          end.resumeIdleTimeout();
          const hasRoom = call.write(create(method.input, request));
          if (!hasRoom) await Promise.race([new Promise((resolve) => call.once('drain', resolve)), settled]);
          end.pauseIdleTimeout();
        }
        end.resumeIdleTimeout();
        call.end();
      };
      const sending = send().catch((thrown: unknown) => {
        call.cancel();
        throw thrown;
      });
      await Promise.race([settled, sending]);
      return settled;
    },
    () => !isTaken,
  );
}

export const contextOf = ({ at }: GrpcChannel, { name }: DescMethod, { redact }: CallOptions): FaultContext => ({
  at,
  call: name,
  ...(redact === undefined ? {} : { redact }),
});

/** Makes a call, and repeats it on another path if a proxy failed and `CallAttempt` finds that safe. */
export async function withFailover<Answer extends object>(
  channel: GrpcChannel,
  end: CallDeadline,
  context: FaultContext,
  makeCall: (attempt: CallAttempt) => Promise<Answer>,
  mayRepeat: () => boolean = () => true,
): Promise<Answer> {
  try {
    for (let number = 1; ; number += 1) {
      const starting = startAttempt({ channel, end, context, number });
      const attempt = starting instanceof Promise ? await starting : starting;
      try {
        const answer = await makeCall(attempt);
        const error = envelopeError(answer);
        if (error !== undefined) throw faultOfGrpc(error, context);
        return answer;
      } catch (thrown) {
        attempt.throwUnlessRepeatable(thrown, mayRepeat());
      } finally {
        attempt.close();
      }
    }
  } finally {
    end.close();
  }
}
