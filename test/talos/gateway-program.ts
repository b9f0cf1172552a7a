import { createSocket } from 'node:dgram';
import { createRelay } from './relay.ts';
import { gateway, registryPort } from './topology.ts';

/** Runs inside the rack's network namespace: a time server, and the registry behind the Unix socket in its argument. */
createRelay({ path: process.argv[2] ?? '' }).listen(registryPort, gateway);

const secondsFrom1900To1970 = 2_208_988_800n;
const time = createSocket('udp4');
time.on('message', (request, client) => {
  if (request.length < 48) return;
  const now = ((BigInt(Date.now()) + secondsFrom1900To1970 * 1000n) << 32n) / 1000n;
  const reply = Buffer.alloc(48);
  // RFC 4330: version 4, server mode, stratum 1, precision 2^-10 s.
  reply.set([0x24, 1, 6, 0xf6]);
  reply.write('LOCL', 12);
  request.copy(reply, 24, 40, 48);
  for (const offset of [16, 32, 40]) reply.writeBigUInt64BE(BigInt.asUintN(64, now), offset);
  time.send(reply, client.port, client.address);
});
time.bind(123, gateway);
