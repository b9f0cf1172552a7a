import { connectTalos, parseTalosconfig, resourceKinds } from '../../../talos/index.ts';
import type { TestRack } from './start-test-rack.ts';

/** Changes a machine config outside Rackwright, as `talosctl edit machineconfig` does. */
export async function editConfig(
  testRack: TestRack,
  address: string,
  change: (config: string) => string,
): Promise<void> {
  const [context] = parseTalosconfig((await testRack.file('demo.talosconfig')).text).contexts;
  const client = connectTalos({ address, keys: context!.keys! });
  const { machineConfigs } = resourceKinds;
  const running = machineConfigs.spec.parse((await client.cosiGet({ ...machineConfigs, id: 'v1alpha1' }))?.spec);
  await client.applyConfiguration({ config: change(running), mode: 'NO_REBOOT' });
  client.close();
}
