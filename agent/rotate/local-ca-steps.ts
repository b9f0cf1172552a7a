import { defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import { apiEndpoint } from '../../core/rack-spec/rack-network.ts';
import { minutes } from '../../core/values/millis.ts';
import { type CaRotation, trustingBoth } from '../../rack/memory/secrets/ca-rotation.ts';
import { noSecrets } from '../../rack/memory/secrets/secrets-faults.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import {
  createAdminKeys,
  createAdminKubeconfig,
  createClusterCa,
  mergeTalosconfig,
  type RotatableCa,
  type TalosSecrets,
} from '../../talos/index.ts';

/**
 * The local steps of a CA rotation. Each step writes the state that its check reads last, so an interrupted step runs
 * again.
 */
export function localCaSteps(rack: OpenRack, authority: RotatableCa): Record<'mint' | 'adopt' | 'forget', Step> {
  const { secrets, ports, options } = rack;
  const common = { after: [], timeout: minutes(5) };
  const read = async () => {
    const opened = await secrets.read();
    if (opened === undefined) throw noSecrets({ rack: options.rackFile.spec.name, path: secrets.path });
    return opened;
  };
  return {
    mint: {
      ...common,
      id: 'mint-ca',
      title: 'Generate the new CA and store it encrypted',
      check: async () => ((await secrets.rotation()) === undefined ? todo('no new CA yet') : done),
      apply: async () =>
        secrets.saveRotation({
          authority,
          from: (await read())[authority],
          to: await createClusterCa(authority, ports),
        }),
    },
    adopt: defineStep<CaRotation>({
      ...common,
      id: 'adopt-ca',
      title: 'Issue local credentials from the new CA, trusting both CAs',
      async check() {
        const found = await secrets.rotation();
        return found === undefined || (await read())[authority].crt === found.to.crt
          ? done
          : todo('local credentials are from the old CA', { found });
      },
      async apply(rotation) {
        const next = { ...(await read()), [authority]: rotation.to };
        await writeClientConfig(rack, authority, trustingBoth(next, rotation));
        await secrets.encryptAndSave(next);
      },
    }),
    forget: {
      ...common,
      id: 'forget-ca',
      title: 'Remove the old CA from the local credentials',
      check: async () => ((await secrets.rotation()) === undefined ? done : todo('the old CA is still stored')),
      async apply() {
        await writeClientConfig(rack, authority, await read());
        await secrets.saveRotation(undefined);
      },
    },
  };
}

/** Regenerates the talosconfig or kubeconfig next to the rack file from these secrets. */
async function writeClientConfig(
  { accessFiles, ports, options }: OpenRack,
  authority: RotatableCa,
  secrets: TalosSecrets,
): Promise<void> {
  const { name: cluster, machines, network } = options.rackFile.spec;
  const path = authority === 'osCa' ? accessFiles.talosconfig : accessFiles.kubeconfig;
  const endpoints = machines.filter(({ role }) => role === 'controlplane').map(({ address }) => address);
  const text =
    authority === 'osCa'
      ? mergeTalosconfig((await ports.files.readText(path)) ?? '', {
          cluster,
          endpoints,
          keys: await createAdminKeys(secrets, ports),
        }).text
      : await createAdminKubeconfig(secrets, { cluster, endpoint: apiEndpoint({ network }) }, ports);
  await ports.files.writeAtomically(path, text, 0o600);
  options.emit({ type: 'file.written', path, what: 'credentials from the new CA' });
}
