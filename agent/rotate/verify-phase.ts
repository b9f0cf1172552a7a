import { connectKube } from '../../cluster/index.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Clock, Random } from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { CaRotation } from '../../rack/memory/secrets/ca-rotation.ts';
import { connectTalos, createAdminKeys, createAdminKubeconfig } from '../../talos/index.ts';
import type { RotationPhase, Side } from './rotation-phases.ts';

/** The faults with which a server answers until it has loaded the trust of its new config. */
const trustFaults: ReadonlySet<string> = new Set([
  'talos/foreign-certificate',
  'talos/certificate-required',
  'kube/forbidden',
]);

/**
 * Verifies that a machine behaves as this phase requires, using new connections and freshly issued client certificates.
 * Returns what is still missing, or `undefined` if nothing is. Talos renews certificates and reloads CAs some time
 * after it has accepted a config, so a refusal is not an error. Rejects if the machine is unreachable.
 */
export async function verifyPhase(
  { address, role }: MachineSpec,
  { rotation, phase }: { readonly rotation: CaRotation; readonly phase: RotationPhase },
  ports: { readonly clock: Clock; readonly random: Random },
  signal: AbortSignal,
): Promise<string | undefined> {
  if (rotation.authority === 'kubernetesCa' && role === 'worker') return undefined;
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
  const verifyNewCa = () =>
    connectAs('to').then(
      () => undefined,
      (thrown: unknown) => {
        if (!trustFaults.has(faultFrom(thrown).code)) throw thrown;
        return 'has not loaded the new CA yet';
      },
    );
  const missing = await verifyNewCa();
  if (missing !== undefined || phase.refusesOld !== true) return missing;
  const isRefused = await connectAs('from').then(
    () => false,
    (thrown: unknown) => {
      // A timeout does not show that the old CA is rejected.
      if (faultFrom(thrown).isTimeout) throw thrown;
      return true;
    },
  );
  // A restarting server refuses every client, so check that the new CA still works.
  return isRefused ? verifyNewCa() : 'still accepts certificates from the old CA';
}
