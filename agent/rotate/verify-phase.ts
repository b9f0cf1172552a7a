import { connectKube } from '../../cluster/index.ts';
import type { Clock, Random } from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { CaRotation } from '../../rack/memory/secrets/ca-rotation.ts';
import { connectTalos, createAdminKeys, createAdminKubeconfig } from '../../talos/index.ts';
import type { RotationPhase, Side } from './rotation-phases.ts';

/**
 * Verifies that a machine behaves as this phase requires, using new connections and freshly issued client certificates.
 * Returns false while it accepts a client that it should reject. Rejects with the connection error if it refuses a
 * client that it should accept.
 */
export async function verifyPhase(
  { address, role }: MachineSpec,
  { rotation, phase }: { readonly rotation: CaRotation; readonly phase: RotationPhase },
  ports: { readonly clock: Clock; readonly random: Random },
  signal: AbortSignal,
): Promise<boolean> {
  if (rotation.authority === 'kubernetesCa' && role === 'worker') return true;
  const connectAs = async (signer: Side): Promise<unknown> => {
    const crt = [...new Set([signer, ...phase.servedBy])].map((side) => rotation[side].crt).join('\n');
    const authority = { crt, key: rotation[signer].key };
    if (rotation.authority === 'osCa') {
      const client = connectTalos({ address, keys: await createAdminKeys({ osCa: authority }, ports) });
      return client.version({ signal }).finally(() => client.close());
    }
    const request = { cluster: 'proof', endpoint: `https://${address}:6443`, hours: 1 };
    const client = connectKube(await createAdminKubeconfig({ kubernetesCa: authority }, request, ports));
    try {
      return await client.get('v1', 'Namespace', 'default', undefined, signal);
    } finally {
      await client.close();
    }
  };
  await connectAs('to');
  if (phase.refusesOld !== true) return true;
  const isRefused = await connectAs('from').then(
    () => false,
    () => true,
  );
  // A restarting server refuses every client, so check that the new CA still works.
  await connectAs('to');
  return isRefused;
}
