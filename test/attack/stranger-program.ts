/** The attacker on the segment. Runs as `stranger-program dhcp|leases|downloads|talos` until it is killed. */
import { createSocket } from 'node:dgram';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { create } from '@bufbuild/protobuf';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { packetOf, withOptions } from '../../pxe/decision/request.fixture.ts';
import type { DhcpPacket } from '../../pxe/dhcp/dhcp-packet.ts';
import { encodeDhcp } from '../../pxe/dhcp/encode-dhcp.ts';
import { bytesOfIpv4 } from '../../pxe/dhcp/ipv4-bytes.ts';
import { ovmfHttpDiscover, ovmfPxeRequest } from '../../pxe/ovmf-requests.fixture.ts';
import { demoMachines } from '../../simulator/demo-rack.ts';
import { ListResponseSchema } from '../../talos/gen/cosi/resource/state_pb.ts';
import { createCa } from '../../talos/keys/certificates/certificate.ts';
import { serveTalos } from '../../talos/testing/serve-talos.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { attackLayout } from './attack-network.ts';

const [kind = ''] = process.argv.slice(2);
const { server, ports } = attackLayout;
const ownAddress = (number: number) => `10.77.3.${1 + (number % 250)}`;

const hex = (text = '') => Buffer.from(text.replaceAll(/[:-]/g, ''), 'hex');
const fakeMac = (number: number) => Uint8Array.of(2, 0, 0, number >> 16, number >> 8, number);

/** Sends 500 DHCP messages per second. */
async function sendDhcp(forged: (number: number) => DhcpPacket): Promise<never> {
  const socket = createSocket('udp4');
  for (let number = 0; ; number += 1) {
    socket.send(encodeDhcp(forged(number)), ports.dhcp, server);
    if (number % 10 === 0) await sleep(20);
  }
}

/** Leases every address of the pool, and releases or declines the machine's address in its name. */
function exhaustLeases(): Promise<never> {
  const plain = withOptions(packetOf(ovmfPxeRequest), { 54: bytesOfIpv4(server), 60: undefined, 93: undefined });
  const [victim] = demoMachines;
  const [own, chaddr] = [(victim?.address ?? '').replace('127.', '10.'), hex(victim?.mac)];
  return sendDhcp((number) => {
    const requestedAddress = bytesOfIpv4(`10.77.2.${100 + (number % 50)}`);
    if (number % 10 === 8) return { ...withOptions(plain, { 50: bytesOfIpv4(own), 53: Uint8Array.of(4) }), chaddr };
    if (number % 10 === 9)
      return { ...withOptions(plain, { 50: undefined, 53: Uint8Array.of(7) }), chaddr, ciaddr: own };
    const client = { ...plain, chaddr: fakeMac(number % 500) };
    const isRequest = Math.floor(number / 500) % 2 === 1;
    return withOptions(
      client,
      isRequest ? { 50: requestedAddress } : { 50: requestedAddress, 53: Uint8Array.of(1), 54: undefined },
    );
  });
}

/** Encodes a UUID as firmware does: the first three groups are little-endian. */
const wireUuid = (bytes: Uint8Array | readonly number[]) => {
  const [time, middle, version, rest] = [
    [0, 4],
    [4, 6],
    [6, 8],
    [8, 16],
  ].map(([from, to]) => [...bytes].slice(from, to));
  return [time, middle, version].flatMap((group = []) => group.toReversed()).concat(rest ?? []);
};

/** Sends requests mostly in the machine's name, and otherwise for unknown machines and through unknown relays. */
function floodDhcp(): Promise<never> {
  const [victim] = demoMachines;
  const [discover, request] = [packetOf(ovmfHttpDiscover), packetOf(ovmfPxeRequest)];
  const itself = {
    ...withOptions(discover, { 97: Uint8Array.of(0, ...wireUuid(hex(victim?.uuid))) }),
    chaddr: hex(victim?.mac),
  };
  return sendDhcp((number) => {
    switch (number % 10) {
      case 0:
        return { ...discover, chaddr: fakeMac(number) };
      case 1:
        return { ...itself, chaddr: fakeMac(number) };
      case 2:
        return { ...itself, giaddr: '8.8.8.8' };
      case 3: {
        const claimed = withOptions(request, { 50: bytesOfIpv4(ownAddress(number)), 54: undefined });
        return { ...claimed, chaddr: itself.chaddr };
      }
      case 4:
        return withOptions(itself, { 97: Uint8Array.of(0, ...fakeMac(number), ...fakeMac(number), 1, 2, 3, 4) });
      default:
        return { ...itself, xid: number };
    }
  });
}

/**
 * Holds 1,000 unread HTTP downloads, and unacknowledged TFTP transfers from 250 addresses. Restarts those that are
 * closed.
 */
async function holdDownloads(): Promise<never> {
  const request = Buffer.from('\0\x01talos-amd64.efi\0octet\0blksize\x001468\0');
  const sockets = Array.from({ length: 250 }, (_, number) => {
    const socket = createSocket('udp4');
    socket.bind(0, ownAddress(number));
    return socket;
  });
  const readers = new Set<Socket>();
  for (let number = 0; ; number += 1) {
    sockets[number % sockets.length]?.send(request, ports.tftp, server);
    if (readers.size < 1000) {
      const reader = connect({
        host: server,
        port: ports.http,
        localAddress: ownAddress(number % 2 === 0 ? 0 : number),
      });
      readers.add(reader.on('error', () => undefined).once('close', () => readers.delete(reader)));
      reader.write(`GET /talos-amd64.efi HTTP/1.1\r\nHost: ${server}\r\n\r\n`);
    }
    if (number % 10 === 0) await sleep(10);
  }
}

/** Serves fake machines in maintenance mode that send endless responses which are slow to parse. */
async function floodTalosResponses(): Promise<void> {
  const authority = await createCa(
    { kind: 'ed25519', organization: 'talos' },
    { clock: nodeClock, random: trueRandom },
  );
  const yamlSpec = Array.from({ length: 2500 }, (_, key) => `k${key}: 1`).join('\n');
  const resource = create(ListResponseSchema, { resource: { metadata: { id: 'x' }, spec: { yamlSpec } } });
  for (let number = 0; number < 20; number += 1) {
    await serveTalos({
      authority,
      demandsClientCertificate: false,
      at: { address: ownAddress(number), port: 50_000 },
      clock: nodeClock,
      state: {
        list: (call) => {
          const more = () => {
            while (!call.cancelled && !call.destroyed && call.write(resource));
          };
          call.on('drain', more);
          more();
        },
      },
    });
  }
}

const attacks: Readonly<Record<string, () => Promise<unknown>>> = {
  dhcp: floodDhcp,
  leases: exhaustLeases,
  downloads: holdDownloads,
  talos: floodTalosResponses,
};
await attacks[kind]?.();
