import type { TalosSettings } from '../../../../core/rack-spec/keys/talos-settings.ts';
import { talosOf } from '../../../../core/rack-spec/talos-of.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';
import { installerExtensions, kernelModulesIn } from '../../../../talos/index.ts';
import { drbdDevices } from '../../../disruption/gates/drbd-devices.ts';
import { readConfig } from '../../../status/drift/read-config.ts';
import type { ObservedMachine } from '../inspect-machines.ts';
import { noticeFor, type ReleaseFacts, releaseNotReady, releaseRequirements } from './release-requirements.ts';
import { undeclaredDrops } from './undeclared-drops.ts';

/**
 * Checks that each machine meets the requirements of the target Talos version. It runs before the confirmation prompt,
 * because finding out after a drain would be too late. Fault `agent/release-not-ready`.
 */
export async function ensureReleaseReady(
  rack: OpenRack,
  machines: readonly ObservedMachine[],
  to: string,
): Promise<void> {
  const { emit, stop: signal } = rack.options;
  const { nodes, usesIpvs } = await readKubernetes(rack);
  const approvals = rack.journal.entries.filter(({ record }) => record.type === 'plan.approved');
  const missing: string[] = [];
  const notices = new Set<string>();
  for (const { entry, observation } of machines) {
    const { version: from, image } = observation;
    const facts: ReleaseFacts = {
      from,
      to,
      usesIpvs,
      kubernetes: nodes.get(entry.name) ?? rack.options.rackFile.spec.kubernetes.version,
      extensions: image?.extensions ?? [],
      nextExtensions: installerExtensions(talosOf(rack.options.rackFile.spec, entry)),
      inUse: [
        ...(drbdDevices(observation).length > 0 ? ['drbd'] : []),
        ...(observation.disks.some(({ signatures }) => /zfs/i.test(signatures.join())) ? ['zfs'] : []),
      ],
      modules: [],
    };
    // Most versions need no kernel module, so the config is read only if something is missing.
    if (missingOf(facts).length > 0) {
      const config = await rack.cluster.talos(entry, (client) => readConfig(client, { signal }));
      const modules = config === undefined ? [] : kernelModulesIn(config);
      missing.push(...missingOf({ ...facts, modules }).map((what) => `${entry.name} ${what}`));
    }
    const dropped = undeclaredDrops(rack.options.rackFile.spec, entry, image, approvals).map(
      (one) => `siderolabs/${one}`,
    );
    if (dropped.length > 0)
      missing.push(
        `${entry.name} would lose ${dropped.join(', ')}: add to talos.schematic, or list under talos.dropExtensions`,
      );
    if (observation.hardware?.secureBoot === true && isUnsigned(talosOf(rack.options.rackFile.spec, entry).talos))
      missing.push(`${entry.name} has Secure Boot on and would not boot an unsigned image: set talos.secureBoot`);
    notices.add(noticeFor(facts) ?? '');
  }
  for (const reason of notices) if (reason !== '') emit({ type: 'plan.doubted', reason });
  if (missing.length > 0) throw releaseNotReady({ missing, to });
}

/** An Image Factory's signed installers end in `installer-secureboot/ID`. Other names do not tell. */
const isUnsigned = ({ secureBoot, installer }: TalosSettings): boolean =>
  secureBoot !== true && (installer === undefined || /installer\/[0-9a-f]{64}$/.test(installer));

const missingOf = (facts: ReleaseFacts) => releaseRequirements.flatMap((need) => need.missing(facts) ?? []);

interface NodeStatus {
  readonly nodeInfo?: { readonly kubeletVersion?: string };
}

/** Reads each node's kubelet version, and whether kube-proxy uses IPVS. */
const readKubernetes = ({ cluster, options: { stop } }: Pick<OpenRack, 'cluster' | 'options'>) =>
  cluster.kube(async (client) => {
    const nodes = await client.list('v1', 'Node', undefined, stop);
    const proxy = await client.get('apps/v1', 'DaemonSet', 'kube-proxy', 'kube-system', stop);
    return {
      nodes: new Map(
        nodes.flatMap((node) => {
          const version = (node['status'] as NodeStatus | undefined)?.nodeInfo?.kubeletVersion;
          return version === undefined ? [] : [[node.metadata.name, version] as const];
        }),
      ),
      usesIpvs: /--proxy-mode=ipvs|"mode":"ipvs"/.test(JSON.stringify(proxy?.['spec'] ?? {})),
    };
  });
