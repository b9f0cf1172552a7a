import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { type CertificateAndKey, createLeaf } from '../../talos/keys/certificates/certificate.ts';
import { opensslPem } from '../../talos/keys/certificates/private-key.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { VirtualClock } from '../fakes/virtual-clock.ts';
import { buildGo } from './build-go.ts';

export const portsAt = (now: () => Date) => ({ clock: Object.assign(new VirtualClock(), { now }), random: trueRandom });
/** TLS validates certificates against the real time. */
export const ports = portsAt(() => new Date());
export const address = '127.0.0.1';

/** A request as the Go node decoded it. */
export interface ReceivedRequest {
  readonly call: string;
  /** The nodes to which the caller asked to proxy it. */
  readonly node?: readonly string[];
  /** In protobuf JSON form: 64-bit integers and bytes are strings, and defaults are omitted. */
  readonly request: unknown;
  /** Reported at the end, for each upload that its sender completed. */
  readonly isWhole?: true;
}

export interface Node {
  readonly port: number;
  /** The fingerprint of its certificate, as Talos' own code formats it. */
  readonly fingerprint: string;
  /** Resolves with the next request, and waits for one if necessary. */
  heard(): Promise<ReceivedRequest>;
  order(command: { create: string } | { destroy: string } | { reboot: true }): void;
  /** Stops the node, and returns the requests that were not read yet. */
  stop(): Promise<readonly ReceivedRequest[]>;
}

/**
 * Starts the Go node on loopback. If `isConfigured`, it requires client certificates. Its own certificate is valid for
 * a day.
 */
export async function startTalosNode(
  authority: CertificateAndKey,
  isConfigured: boolean,
  made = ports,
  { isOld = false }: { readonly isOld?: boolean } = {},
): Promise<Node> {
  const binary = await buildGo('talos-node');
  const leaf = await createLeaf(
    { authority, kind: 'ed25519', commonName: 'node-1', usage: 'server', addresses: [address], hours: 24 },
    made,
  );
  const child = spawn(binary, { stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  const send = (message: object) => child.stdin.write(`${JSON.stringify(message)}\n`);
  send({
    certificate: leaf.crt,
    key: opensslPem(leaf.key),
    isOld,
    ...(isConfigured ? { clientCA: authority.crt } : {}),
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const next = async () => String((await lines.next()).value);
  const [port, fingerprint = ''] = (await next()).split(' ');
  return {
    port: Number(port),
    fingerprint,
    heard: async () => JSON.parse(await next()) as ReceivedRequest,
    order: send,
    async stop() {
      child.stdin.end();
      await ended;
      return (await Array.fromAsync({ [Symbol.asyncIterator]: () => lines })).map(
        (line) => JSON.parse(line) as ReceivedRequest,
      );
    },
  };
}
