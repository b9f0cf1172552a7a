import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { vipsInConfig } from '../../../talos/index.ts';
import { memberDeps } from '../../etcd/member/member-deps.ts';
import { rebootStepId } from '../../power/reboot/reboot-machine.ts';
import { readConfig } from '../../status/drift/read-config.ts';

/**
 * Returns the control planes that may have won the VIP election without assigning the address: those with the VIP in
 * their config, the most recently rebooted last.
 */
export async function vipCandidates(rack: OpenRack): Promise<readonly string[]> {
  const { rackFile, stop } = rack.options;
  const names: string[] = [];
  for (const entry of memberDeps(rack).controlPlanes) {
    const config = await rack.cluster.talos(entry, (client) => readConfig(client, { signal: stop }));
    if (config !== undefined && vipsInConfig(config).some((vip) => vip === rackFile.spec.network.vip))
      names.push(entry.name);
  }
  const bootedAt = (name: string) =>
    rack.journal.entries.findLastIndex(
      ({ record }) => record.type === 'step.confirmed' && record.step === rebootStepId(name),
    );
  return names.toSorted((one, other) => bootedAt(one) - bootedAt(other));
}
