import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { connect, createServer } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { maintenanceIdentity } from '../../simulator/sim-pki.ts';
import { createTlsContext } from './tls-context.ts';

it.each(['X25519MLKEM768', 'X25519', 'P-256', 'P-384', 'P-521'])(
  'connects to a server with only %s',
  async (ecdhCurve) => {
    const server = createServer({ ...(await maintenanceIdentity([], nodeClock)), ecdhCurve }, (socket) => socket.end());
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const socket = connect({
      host: '127.0.0.1',
      port,
      rejectUnauthorized: false,
      secureContext: createTlsContext({ ca: [] }),
    });
    await once(socket, 'secureConnect');
    expect(socket.getProtocol()).toBe('TLSv1.3');
    await once(socket.resume(), 'close');
  },
);
