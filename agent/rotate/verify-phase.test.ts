import { create } from '@bufbuild/protobuf';
import { status } from '@grpc/grpc-js';
import { beforeEach, describe, expect, it } from 'vitest';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { faultFrom } from '../../core/fault.ts';
import { VersionResponseSchema } from '../../talos/gen/machine/machine_pb.ts';
import { createClusterCa } from '../../talos/index.ts';
import { serveTalos } from '../../talos/testing/serve-talos.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { rotationPhases, type Side } from './rotation-phases.ts';
import { verifyPhase } from './verify-phase.ts';

const ports = { clock: nodeClock, random: trueRandom };
const entry = { name: 'cp-1', role: 'controlplane', address: '127.94.9.1', disk: { serial: 'a' } } as const;
const [from, to] = [await createClusterCa('osCa', ports), await createClusterCa('osCa', ports)];
const rotation = { authority: 'osCa', from, to } as const;

/** Decides, by their number, which of the machine's responses time out. */
let timesOut: (call: number) => boolean;
beforeEach(() => {
  timesOut = () => false;
});

/** Probes a machine that accepts these CAs. The first one signed its server certificate. */
async function prove(phase: keyof typeof rotationPhases, ...trusted: [Side, ...Side[]]): Promise<string | undefined> {
  let calls = 0;
  const server = await serveTalos({
    authority: { key: rotation[trusted[0]].key, crt: trusted.map((side) => rotation[side].crt).join('\n') },
    demandsClientCertificate: true,
    at: { address: entry.address, port: 50_000 },
    clock: nodeClock,
    machine: {
      version: (_, answer) =>
        timesOut(++calls)
          ? answer({ code: status.DEADLINE_EXCEEDED })
          : answer(null, create(VersionResponseSchema, { messages: [{ version: { tag: 'v1.13.9' } }] })),
    },
  });
  const { signal } = new AbortController();
  return verifyPhase(entry, { rotation, phase: rotationPhases[phase] }, ports, signal).finally(() => server.close());
}

describe('verifyPhase', () => {
  it('waits in the accept phase while certificates from the new CA are rejected', async () => {
    // Depending on timing, TLS 1.3 reports a rejected client certificate as an alert or as a closed connection.
    const outcome = await prove('accept', 'from').catch((thrown: unknown) => faultFrom(thrown).kind);
    expect(outcome).toMatch(/CA|^environment$/);
    expect(await prove('accept', 'from', 'to')).toBeUndefined();
  });

  it('waits in the issue phase while the machine serves a certificate from the old CA', async () => {
    expect(await prove('issue', 'from', 'to')).toMatch(mentions('CA'));
    expect(await prove('issue', 'to', 'from')).toBeUndefined();
  });

  it('waits in the retire phase while certificates from the old CA are accepted', async () => {
    expect(await prove('retire', 'to', 'from')).toMatch(mentions('CA'));
    expect(await prove('retire', 'to')).toBeUndefined();
  });

  it('does not take a timeout for a rejection of the old CA', async () => {
    timesOut = (call) => call === 2;
    await expect(prove('retire', 'to', 'from')).rejects.toMatchObject({ isTimeout: true });
  });
});
