import type { DescMessage, DescMethod, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import { create } from '@bufbuild/protobuf';
import { Metadata, type ServiceError, status } from '@grpc/grpc-js';
import { Fault } from '../../core/fault.ts';
import { seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { MachineService } from '../gen/machine/machine_pb.ts';
import { CallDeadline, type CallOptions } from './call-deadline.ts';
import { envelopeError } from './envelope-error.ts';
import type { GrpcChannel, GrpcEndpoint } from './grpc-channel.ts';
import { type FaultContext, faultOfGrpc, wasNeverSent } from './grpc-fault.ts';
import { grpcMethod } from './grpc-service.ts';
import { retryActionOf } from './retry-rules.ts';
import { talosCancelled } from './talos-faults.ts';

const livenessTimeout = seconds(10);

/** Statuses that may come from the connection rather than from the machine's answer. */
const connectionStatuses: ReadonlySet<status> = new Set([
  status.CANCELLED,
  status.DEADLINE_EXCEEDED,
  status.INTERNAL,
  status.UNAUTHENTICATED,
  status.UNAVAILABLE,
]);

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
  return withFailover(channel, end, contextOf(channel, method, options), ({ client }) => {
    const answer = Promise.withResolvers<MessageShape<Output>>();
    const sent = create(method.input, request);
    const metadata = routingMetadata(channel);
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
    async ({ client }) => {
      const answer = Promise.withResolvers<MessageShape<Output>>();
      const call = client.makeClientStreamRequest(
        path,
        requestSerialize,
        responseDeserialize,
        routingMetadata(channel),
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

/** Builds the metadata that tells the endpoint which node to proxy the call to. */
export function routingMetadata({ node }: GrpcChannel): Metadata {
  const metadata = new Metadata();
  if (node !== undefined) metadata.set('node', node);
  return metadata;
}

export const contextOf = ({ at }: GrpcChannel, { name }: DescMethod, { redact }: CallOptions): FaultContext => ({
  at,
  call: name,
  ...(redact === undefined ? {} : { redact }),
});

/**
 * Makes a call, failing over to the next endpoint only if it was never sent, so that nothing runs twice. Later calls
 * also avoid an unreachable endpoint.
 */
export async function withFailover<Answer extends object>(
  channel: GrpcChannel,
  end: CallDeadline,
  context: FaultContext,
  makeCall: (line: GrpcEndpoint) => Promise<Answer>,
  mayRepeat: () => boolean = () => true,
): Promise<Answer> {
  try {
    for (let left = channel.endpointCount; ; left -= 1) {
      throwIfClosed(channel, context);
      const { line } = channel;
      const bytesReadBefore = line.connection.bytesRead;
      try {
        const answer = await makeCall(line);
        const error = envelopeError(answer);
        if (error !== undefined) throw faultOfGrpc(error, context);
        return answer;
      } catch (thrown) {
        const again = onFailure(thrown, { channel, line, end, bytesReadBefore });
        if (left <= 1 || again === 'stop' || !mayRepeat()) throw faultOfCall(thrown, end, context);
      }
    }
  } finally {
    end.close();
  }
}

/** Throws `talos/cancelled` if the channel is closed. */
export function throwIfClosed({ closing }: GrpcChannel, { at, call }: FaultContext): void {
  if (closing.aborted) throw talosCancelled({ at, call, reason: 'the connection was closed' });
}

/**
 * Handles a failed call and decides whether it may be retried on the next endpoint. `bytesReadBefore` is the
 * connection's byte count when the wait began. If nothing has arrived since, the peer is presumed dead and the
 * connection is destroyed, which also fails its streams. TCP keepalive would not notice: the kernel sends no probes
 * while it retransmits unacknowledged data, which lasts about 15 minutes. If something did arrive, the peer may have
 * died right afterwards, so it is probed once more.
 */
export function onFailure(
  thrown: unknown,
  {
    channel,
    line,
    end,
    bytesReadBefore,
  }: { channel: GrpcChannel; line: GrpcEndpoint; end: CallDeadline; bytesReadBefore: number },
): 'next' | 'stop' {
  if (isServiceError(thrown) && connectionStatuses.has(thrown.code)) channel.retire();
  const isLost = isServiceError(thrown) && wasNeverSent(thrown);
  if (isLost || end.ended === 'deadline') channel.failOverFrom(line);
  if (end.ended === 'deadline' && end.isConclusive) {
    if (line.connection.bytesRead === bytesReadBefore) line.connection.destroySocket();
    else probeLiveness(line, channel);
  }
  return isLost && end.ended === undefined ? 'next' : 'stop';
}

/** Sends a Version request, which every Talos answers, and destroys the connection if nothing arrives in time. */
function probeLiveness({ client, connection }: GrpcEndpoint, { timer, closing }: GrpcChannel): void {
  if (closing.aborted) return;
  const bytesReadBefore = connection.bytesRead;
  const { version } = MachineService.method;
  const { path, requestSerialize, responseDeserialize } = grpcMethod(version);
  const versionRequest = create(version.input);
  const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, versionRequest, () => forget());
  const forget = timer.schedule(scaleTimeout(livenessTimeout), () => {
    call.cancel();
    if (connection.bytesRead === bytesReadBefore) connection.destroySocket();
  });
}

/** Converts a gRPC error to a fault. Other errors, such as one from the request source, pass through unchanged. */
export function faultOfCall(thrown: unknown, end: CallDeadline, context: FaultContext): unknown {
  if (!isServiceError(thrown)) return thrown;
  return faultOfGrpc(thrown, { ...context, ...(end.ended === undefined ? {} : { ended: end.ended }) });
}

const isServiceError = (thrown: unknown): thrown is ServiceError =>
  thrown instanceof Error && 'code' in thrown && 'details' in thrown && 'metadata' in thrown;
