import { describe, expect, it } from 'vitest';
import type { HttpResult } from '../../../core/ports.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { probeBmc } from './probe-bmc.ts';

const { signal } = new AbortController();
const address = '10.1.0.11';
const root = (text: string, status = 200): HttpResult => ({ status, headers: {}, text });

/** Probes a fake BMC with these responses over HTTPS and on the IPMI port. */
const probe = async (https: HttpResult | 'silent', pong?: Uint8Array, from = address, port?: number) => {
  const requests: unknown[] = [];
  const answer = await probeBmc(
    { address, through: 'redfish', port },
    {
      fetchHttp: async (call) => {
        requests.push(call);
        if (https === 'silent') throw new Error('no answer within 5 s');
        return https;
      },
      network: {
        openUdp: async (options) => ({
          local: { address: '0.0.0.0', port: 1 },
          send(bytes, to) {
            requests.push([Buffer.from(bytes).toString('hex'), to.port]);
            if (pong !== undefined) options.onMessage(pong, { address: from, port: 623 });
          },
          sendSegments: () => undefined,
          close: async () => undefined,
        }),
      },
      clock: new VirtualClock(),
    },
    signal,
  );
  return { answer, asked: requests };
};
const pong = Uint8Array.of(6, 0, 0xff, 6, 0, 0, 0x11, 0xbe, 0x40, 0, 0, 16);

describe('probeBmc', () => {
  it('reads the Redfish service root without credentials or certificate verification', async () => {
    const { answer, asked: requests } = await probe(root('{"RedfishVersion":"1.15.0"}'));
    expect(answer).toEqual({ kind: 'answers', address, why: mentioning('1.15.0') });
    expect(requests).toContainEqual({ method: 'GET', url: 'https://10.1.0.11/redfish/v1/', anyCertificate: true });
  });

  it('uses the port from the rack file', async () => {
    const { asked: requests } = await probe(root('{"RedfishVersion":"1.15.0"}'), undefined, address, 8443);
    expect(requests).toContainEqual(expect.objectContaining({ url: 'https://10.1.0.11:8443/redfish/v1/' }));
  });

  it('accepts an IPMI presence pong when there is no Redfish', async () => {
    const { answer, asked: requests } = await probe(root('', 404), pong);
    expect(answer).toEqual({ kind: 'answers', address, why: mentioning('IPMI', 404) });
    expect(requests).toContainEqual(['0600ff06000011be80000000', 623]);
  });

  it.each([
    ['no response', 'silent', undefined, address],
    ['another HTTPS service', root('<html>'), undefined, address],
    ['JSON that is not Redfish', root('{}'), undefined, address],
    ['a packet other than a pong', 'silent', Uint8Array.of(6, 0, 0, 0, 0, 0, 0, 0, 1), address],
    ['a pong from another host', 'silent', pong, '10.1.0.12'],
  ] as const)('treats %s as unreachable', async (_what, https, ping, from) => {
    const { answer } = await probe(https, ping, from);
    expect(answer).toMatchObject({
      kind: 'silent',
      why: mentioning('IPMI'),
    });
  });
});
