import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { VersionResponseSchema } from '../../talos/gen/machine/machine_pb.ts';
import { createClusterCa } from '../../talos/index.ts';
import { serveTalos } from '../../talos/testing/serve-talos.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { rotationPhases, type Side } from './rotation-phases.ts';
import { verifyPhase } from './verify-phase.ts';

const ports = { clock: nodeClock, random: trueRandom };
const entry = { name: 'cp-1', role: 'controlplane', address: '127.94.9.1', disk: { serial: 'a' } } as const;
const [from, to] = [await createClusterCa('osCa', ports), await createClusterCa('osCa', ports)];
const rotation = { authority: 'osCa', from, to } as const;

/** Probes a machine that accepts these CAs. The first one signed its server certificate. */
async function prove(phase: keyof typeof rotationPhases, ...trusted: [Side, ...Side[]]): Promise<boolean> {
  const server = await serveTalos({
    authority: { key: rotation[trusted[0]].key, crt: trusted.map((side) => rotation[side].crt).join('\n') },
    demandsClientCertificate: true,
    at: { address: entry.address, port: 50_000 },
    clock: nodeClock,
    machine: {
      version: (_, answer) =>
        answer(null, create(VersionResponseSchema, { messages: [{ version: { tag: 'v1.13.9' } }] })),
    },
  });
  const { signal } = new AbortController();
  return verifyPhase(entry, { rotation, phase: rotationPhases[phase] }, ports, signal).finally(() => server.close());
}

describe('verifyPhase', () => {
  it('fails the accept phase while certificates from the new CA are rejected', async () => {
    await expect(prove('accept', 'from')).rejects.toMatchObject({ code: expect.stringMatching(/^talos/) as string });
    expect(await prove('accept', 'from', 'to')).toBe(true);
  });

  it('fails the issue phase while the machine serves a certificate from the old CA', async () => {
    await expect(prove('issue', 'from', 'to')).rejects.toMatchObject({ code: 'talos/foreign-certificate' });
    expect(await prove('issue', 'to', 'from')).toBe(true);
  });

  it('fails the retire phase while certificates from the old CA are accepted', async () => {
    expect(await prove('retire', 'to', 'from')).toBe(false);
    expect(await prove('retire', 'to')).toBe(true);
  });
});
