import { stringify } from 'yaml';
import type { AcceptanceRack } from './acceptance-rack.ts';
import type { Settings } from './settings.ts';
import { foreignMachine, gateway, registryPort } from './topology.ts';

/** Relative to the suite's directory. */
export const foreignTalosconfig = 'foreign/talosconfig';
export const foreignPassword = 'not-for-git';

/**
 * Sets up a cluster with talosctl alone, as Talos' own guide does: with DHCP, a generated hostname and no VIP.
 */
export async function setUpWithTalosctl(
  rack: AcceptanceRack,
  { fromVersion, kubernetesVersion }: Settings,
  eventually: (check: () => Promise<unknown>) => Promise<unknown>,
): Promise<void> {
  await rack.powerOn(foreignMachine);
  const registries = {
    mirrors: { '*': { endpoints: [`http://${gateway}:${registryPort}`], skipFallback: true } },
    config: { 'registry.invalid': { auth: { username: 'robot', password: foreignPassword } } },
  };
  // The default, 10.96.0.0/12, contains the machine's address.
  const cluster = { network: { serviceSubnets: ['10.96.0.0/16'] } };
  await rack.output([
    ...['talosctl', 'gen', 'config', 'foreign', `https://${foreignMachine.address}:6443`, '--output', 'foreign'],
    ...['--talos-version', fromVersion, '--kubernetes-version', kubernetesVersion],
    ...['--install-disk', '/dev/nvme0n1', '--install-image', `ghcr.io/siderolabs/installer:${fromVersion}`],
    ...['--config-patch', stringify({ machine: { registries, time: { servers: [gateway] } }, cluster })],
  ]);
  const talosctl = (...args: readonly string[]) =>
    rack.talosctl(foreignMachine, ...args, '--talosconfig', foreignTalosconfig);
  await eventually(() => talosctl('apply-config', '--insecure', '--file', 'foreign/controlplane.yaml'));
  await eventually(() => talosctl('bootstrap'));
}
