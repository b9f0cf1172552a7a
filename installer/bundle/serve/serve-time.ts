import type { Clock, Network, UdpSocket } from '../../../core/ports.ts';
import { encodeSntpAnswer } from '../../preflight/probes/sntp-message.ts';

/** Answers SNTP requests with this host's time. Faults: `platform/port-taken`, `platform/port-forbidden`. */
export async function serveTime(
  address: string,
  { network, clock }: { readonly network: Pick<Network, 'openUdp'>; readonly clock: Pick<Clock, 'now'> },
): Promise<UdpSocket> {
  const socket = await network.openUdp({
    address,
    port: 123,
    onMessage(bytes, from) {
      const answer = encodeSntpAnswer(bytes, clock.now().getTime());
      if (answer !== undefined) socket.send(answer, from);
    },
  });
  return socket;
}
