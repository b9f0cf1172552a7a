/**
 * Provides the Talos API for a guest that has none: a simulated node in maintenance mode. Prints its fingerprint, and
 * starts listening at the given address and port after a line on stdin.
 */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { startLoneNode } from '../../../simulator/lone-node.fixture.ts';
import { probeCertificate } from '../../../talos/wire/probe-certificate.ts';

const [net, host, port] = process.argv.slice(2);
const { address } = await startLoneNode({ net: Number(net), talosVersion: 'v1.13.9', isInstalled: false, speed: 10 });
console.log(`fingerprint ${(await probeCertificate({ address })).fingerprint}`);
await once(process.stdin, 'data');
createServer((guest) => pipeline(guest, connect(50_000, address), guest, () => undefined)).listen(Number(port), host);
