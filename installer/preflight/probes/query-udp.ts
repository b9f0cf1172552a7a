import type { Clock, Endpoint, Network } from '../../../core/ports.ts';
import { seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';

export interface UdpQuery<Answer> {
  readonly to: Endpoint;
  /** Builds the request. Called again for each attempt. */
  readonly encode: () => Uint8Array;
  /**
   * Decodes a response, or returns `undefined` for any other datagram. Only datagrams from the destination are passed
   * to it.
   */
  readonly decode: (bytes: Uint8Array) => Answer | undefined;
}

const responseTimeout = seconds(2);
const attempts = 2;

/** Sends a UDP request and retries once after 2 s. Returns `undefined` if there is no response. Never rejects. */
export async function queryUdp<Answer>(
  { to, encode, decode }: UdpQuery<Answer>,
  { network, clock }: { readonly network: Pick<Network, 'openUdp'>; readonly clock: Pick<Clock, 'sleep'> },
  signal: AbortSignal,
): Promise<Answer | undefined> {
  const answered = Promise.withResolvers<Answer>();
  const over = new AbortController();
  const either = AbortSignal.any([signal, over.signal]);
  const socket = await network
    .openUdp({
      address: '0.0.0.0',
      port: 0,
      onMessage: (bytes, from) => {
        const answer = from.address === to.address && from.port === to.port ? decode(bytes) : undefined;
        if (answer !== undefined) answered.resolve(answer);
      },
    })
    .catch(() => undefined);
  if (socket === undefined) return undefined;
  try {
    for (let attempt = 0; attempt < attempts && !signal.aborted; attempt += 1) {
      socket.send(encode(), to);
      const answer = await Promise.race([
        answered.promise,
        clock.sleep(scaleTimeout(responseTimeout), either).then(() => undefined),
      ]);
      if (answer !== undefined) return answer;
    }
    return undefined;
  } finally {
    over.abort();
    await socket.close();
  }
}
