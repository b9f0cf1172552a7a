import { connectTalos, parseTalosconfig, resourceKinds } from '../../../talos/index.ts';
import type { Site } from './start-site.ts';

/** Changes the config of a machine past Rackwright, as `talosctl edit machineconfig` does it. */
export async function editConfig(site: Site, address: string, change: (config: string) => string): Promise<void> {
  const [context] = parseTalosconfig((await site.file('demo.talosconfig')).text).contexts;
  const client = connectTalos({ address, keys: context!.keys! });
  const { machineConfigs } = resourceKinds;
  const running = machineConfigs.spec.parse((await client.cosiGet({ ...machineConfigs, id: 'v1alpha1' }))?.spec);
  await client.applyConfiguration({ config: change(running), mode: 'NO_REBOOT' });
  client.close();
}
