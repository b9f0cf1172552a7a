import { createServer, type Socket } from 'node:net';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { ClusterService } from '../../talos/gen/cluster/cluster_pb.ts';
import { State } from '../../talos/gen/cosi/resource/state_pb.ts';
import { InspectService } from '../../talos/gen/inspect/inspect_pb.ts';
import { LVMService, MDService } from '../../talos/gen/machine/array_pb.ts';
import { ImageService } from '../../talos/gen/machine/image_pb.ts';
import { LifecycleService } from '../../talos/gen/machine/lifecycle_pb.ts';
import { MachineService } from '../../talos/gen/machine/machine_pb.ts';
import { StorageService } from '../../talos/gen/storage/storage_pb.ts';
import { TimeService } from '../../talos/gen/time/time_pb.ts';
import { grpcService } from '../../talos/wire/grpc-service.ts';
import type { NodeConfig } from '../config/node-config.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { isTalosAtLeast } from '../node/talos-release.ts';
import type { Identity } from '../sim-pki.ts';
import { delayedSocket } from './delayed-socket.ts';
import { registerNodeApi } from './node-apis.ts';
import { serveNode } from './serve-node.ts';
import { imageHandlers } from './services/image-service.ts';
import { lifecycleHandlers } from './services/lifecycle-service.ts';
import { machineHandlers } from './services/machine-service.ts';
import {
  clusterHandlers,
  inspectHandlers,
  lvmHandlers,
  mdHandlers,
  storageHandlers,
  timeHandlers,
} from './services/other-services.ts';
import { stateHandlers } from './services/state-service.ts';
import { isLegacyMaintenance } from './talos-access.ts';

const apidPort = 50_000;
const grpcGoDefaultBytes = 4 * 2 ** 20;
/** Time for the last replies to be flushed, such as the one that accepts a config. */
const graceMillis = 50;
const apidMaxBytes = 32 * 2 ** 20;

export interface TalosListener {
  /** Stops the server and aborts calls in flight. Resolves when the port is free. */
  close(): Promise<void>;
  /** Sets the server certificate and client CAs for new connections. */
  renew(identity: Identity, clientCa?: string): void;
}

/** Serves the Talos API on one address, as gRPC over TLS. With `clientCa`, clients need a certificate from that CA. */
export async function listenTalos(
  node: TalosNode,
  { address, identity, clientCa }: { address: string; identity: Identity; clientCa?: string },
): Promise<TalosListener> {
  const server = new Server({
    'grpc.max_receive_message_length': isLegacyMaintenance(node) ? grpcGoDefaultBytes : apidMaxBytes,
    'grpc.max_send_message_length': apidMaxBytes,
  });
  addServices(server, node);
  // grpc-js closes its sessions on shutdown, but waits forever for a connection whose handshake is incomplete.
  // Accepting the connections here allows destroying those.
  const injectorOf = ({ key, cert }: Identity, trusted = clientCa) =>
    server.createConnectionInjector(
      ServerCredentials.createSsl(
        trusted === undefined ? null : Buffer.from(trusted),
        [{ private_key: Buffer.from(key), cert_chain: Buffer.from(cert) }],
        clientCa !== undefined,
      ),
    );
  let injector = injectorOf(identity);
  const sockets = new Set<Socket>();
  const listener = createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined);
    socket.once('close', () => sockets.delete(socket));
    const { roundTrip } = node.host.fabric;
    injector.injectConnection(roundTrip === 0 ? socket : delayedSocket(socket, roundTrip));
  });
  await new Promise<void>((resolve, reject) => {
    listener.once('error', reject);
    listener.listen(apidPort, address, resolve);
  });
  const gone = new AbortController();
  registerNodeApi({ node, hasClusterCertificate: clientCa !== undefined, gone: gone.signal });
  return {
    close: () =>
      new Promise((resolve) => {
        gone.abort();
        const cut = setTimeout(() => sockets.forEach((socket) => socket.destroy()), graceMillis);
        listener.close(() => {
          clearTimeout(cut);
          resolve();
        });
        server.forceShutdown();
      }),
    renew: (next, trusted) => {
      injector = injectorOf(next, trusted);
    },
  };
}

/** Registers the services that this Talos version serves in its current mode. */
function addServices(server: Server, node: TalosNode): void {
  const add = (service: Parameters<typeof grpcService>[0], handlersOf: unknown) =>
    server.addService(grpcService(service), serveNode(node, service, handlersOf as never));
  add(MachineService, machineHandlers);
  add(StorageService, storageHandlers);
  add(State, stateHandlers);
  if (isLegacyMaintenance(node)) return;
  add(TimeService, timeHandlers);
  add(ClusterService, clusterHandlers);
  add(InspectService, inspectHandlers);
  if (!isTalosAtLeast(node.version, 13)) return;
  add(ImageService, imageHandlers);
  add(LifecycleService, lifecycleHandlers);
  if (!isTalosAtLeast(node.version, 14)) return;
  add(LVMService, lvmHandlers);
  add(MDService, mdHandlers);
}

/** Serves the API of a configured node. Returns `undefined` while no control plane can sign its certificate. */
export async function listenConfigured(node: TalosNode, config: NodeConfig): Promise<TalosListener | undefined> {
  const { fabric, clock, time } = node.host;
  const names = [node.hostname, node.address, '127.0.0.1', ...config.certSans];
  const longAgo = { ...clock, now: () => new Date(clock.now().getTime() - 48 * 3_600_000) };
  const newIdentity = () =>
    fabric.serverCertificate(node.config ?? config, names, time.backdatesCertificates ? longAgo : clock);
  const trusted = () => (node.config ?? config).trusted.join('\n');
  const { epoch } = time;
  const identity = await newIdentity();
  if (identity === undefined) return undefined;
  const listener = await listenTalos(node, { address: node.address, identity, clientCa: trusted() });
  node.renewCertificate = async () => {
    const next = await newIdentity();
    if (next !== undefined) listener.renew(next, trusted());
  };
  if (time.epoch !== epoch) await node.renewCertificate();
  return listener;
}
