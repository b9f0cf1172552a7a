import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { knockUdp } from './probe-udp.ts';

const never = new AbortController().signal;

describe('knockUdp', () => {
  it('returns refused when the remote port is closed', async () => {
    const socket = createSocket('udp4').bind(0, '127.0.0.1');
    await once(socket, 'listening');
    const { port } = socket.address();
    await new Promise<void>((closed) => void socket.close(closed));
    expect(await knockUdp({ address: '127.0.0.1', port }, 1472, never)).toBe('refused');
  });

  it('returns silent when the socket cannot send', async () => {
    expect(await knockUdp({ address: '255.255.255.255', port: 9 }, 9, never)).toBe('silent');
  });

  it('returns silent when the port is open, and immediately when aborted', async () => {
    const socket = createSocket('udp4').bind(0, '127.0.0.1');
    await once(socket, 'listening');
    const { port } = socket.address();
    const leaving = new AbortController();
    const heard = once(socket, 'message');
    const knocking = knockUdp({ address: '127.0.0.1', port }, 9, leaving.signal);
    expect(((await heard) as [Buffer])[0]).toHaveLength(9);
    leaving.abort();
    expect(await knocking).toBe('silent');
    expect(await knockUdp({ address: '127.0.0.1', port }, 9, AbortSignal.abort())).toBe('silent');
    socket.close();
  });
});
