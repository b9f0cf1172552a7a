import { create } from '@bufbuild/protobuf';
import { Metadata, type ServiceError } from '@grpc/grpc-js';
import type { Millis } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { MachineService } from '../gen/machine/machine_pb.ts';
import type { GrpcEndpoint } from './grpc-channel.ts';
import { grpcMethod } from './grpc-service.ts';
import type { SharedTimer } from './shared-timer.ts';

/** Builds the metadata that tells an endpoint which node to proxy a call to. */
export function routingMetadata(node: string | undefined): Metadata {
  const metadata = new Metadata();
  if (node !== undefined) metadata.set('node', node);
  return metadata;
}

/** Sends a Version request, which every Talos answers, to the endpoint or through it to `node`. */
export function ping(
  { client }: GrpcEndpoint,
  node: string | undefined,
  onEnd: (error: ServiceError | null) => void,
): { cancel(): void } {
  const { version } = MachineService.method;
  const { path, requestSerialize, responseDeserialize } = grpcMethod(version);
  const request = create(version.input);
  return client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, routingMetadata(node), onEnd);
}

const beingProbed = new WeakSet<GrpcEndpoint>();

/** Pings the endpoint, and destroys the connection if nothing arrives in time. */
export function probeLiveness(endpoint: GrpcEndpoint, timeout: Millis, timer: Pick<SharedTimer, 'schedule'>): void {
  if (beingProbed.has(endpoint)) return;
  beingProbed.add(endpoint);
  const { connection } = endpoint;
  const bytesReadBefore = connection.bytesRead;
  const call = ping(endpoint, undefined, () => {
    beingProbed.delete(endpoint);
    forget();
  });
  const forget = timer.schedule(scaleTimeout(timeout), () => {
    call.cancel();
    if (connection.bytesRead === bytesReadBefore) connection.destroySocket();
  });
}
