import { describe, expect, it } from 'vitest';
import { probeMtu } from './probe-mtu.ts';

const { signal } = new AbortController();
/** A network path with this MTU. */
const probe = (carries: number, wantedBytes: number, mtuBytes = 9000) => {
  const sizes: number[] = [];
  const link = { name: 'eth1', ipv4: [], mtuBytes };
  const knockUdp = async (_to: unknown, sizeBytes: number) => {
    sizes.push(sizeBytes);
    return sizeBytes + 28 <= carries ? 'refused' : 'silent';
  };
  return probeMtu('10.0.0.101', { wantedBytes, knockUdp, link }, signal).then((answer) => ({ answer, sizes }));
};

describe('probeMtu', () => {
  it('reports that a packet of the given size gets through', async () => {
    expect(await probe(9000, 9000)).toEqual({ answer: { kind: 'delivered', sizeBytes: 9000 }, sizes: [0, 8972] });
  });

  it('reports loss after three attempts in which only small packets get through', async () => {
    const sizes = [0, 1472, 0, 1472, 0, 1472, 0];
    expect(await probe(1400, 1500)).toEqual({ answer: { kind: 'lost', sizeBytes: 1500 }, sizes });
  });

  it('does not mistake a rate-limited ICMP reply for a lost packet', async () => {
    const link = { name: 'eth1', ipv4: [], mtuBytes: 1500 };
    const answers = ['refused', 'silent', 'refused', 'refused'] as const;
    let requestCount = 0;
    const knockUdp = async () => answers[requestCount++] ?? 'silent';
    const answer = await probeMtu('10.0.0.1', { wantedBytes: 1500, knockUdp, link }, signal);
    expect(answer).toEqual({ kind: 'delivered', sizeBytes: 1500 });
  });

  it('tests no size above the MTU of the local interface', async () => {
    expect((await probe(9000, 9000, 1500)).answer).toEqual({ kind: 'delivered', sizeBytes: 1500 });
  });

  it('is inconclusive if the machine sends no ICMP replies or the local MTU is unknown', async () => {
    expect((await probe(0, 1500)).answer).toMatchObject({ kind: 'not-probed' });
    const link = { name: 'eth1', ipv4: [] };
    const knockUdp = async () => 'refused' as const;
    expect(await probeMtu('10.0.0.1', { wantedBytes: 1500, knockUdp, link }, signal)).toMatchObject({
      kind: 'not-probed',
    });
  });
});
