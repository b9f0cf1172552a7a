import { connectKube } from '../../cluster/index.ts';
import type { Clock, Random } from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { CaRotation } from '../../rack/memory/sealed/ca-rotation.ts';
import { connectTalos, createAdminKeys, createAdminKubeconfig } from '../../talos/index.ts';
import type { RotationPhase, Side } from './rotation-phases.ts';

/**
 * Whether a machine behaves as its config says by now, tried with new connections and keys that are made for it. False while it lets in
 * whom it should not; rejects as the connection does when it keeps out whom it should not.
 */
export async function provePhase(
  { address, role }: MachineSpec,
  { rotation, phase }: { readonly rotation: CaRotation; readonly phase: RotationPhase },
  ports: { readonly clock: Clock; readonly random: Random },
  signal: AbortSignal,
): Promise<boolean> {
  if (rotation.authority === 'kubernetesCa' && role === 'worker') return true;
  const enter = async (signer: Side): Promise<unknown> => {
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
  await enter('to');
  if (phase.refusesOld !== true) return true;
  const isRefused = await enter('from').then(
    () => false,
    () => true,
  );
  // A server that is starting anew refuses everybody.
  await enter('to');
  return isRefused;
}
