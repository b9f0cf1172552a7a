import { Code } from '../../talos/gen/common/common_pb.ts';
import { TaskEvent_Action as TaskAction, TaskEventSchema } from '../../talos/gen/machine/event_pb.ts';
import { defaultInstaller, schematicOf, versionOf } from '../api/image-store.ts';
import { phases, Sequence } from '../api/sequence.ts';
import { listenConfigured, listenTalos } from '../api/talos-listener.ts';
import type { NodeConfig } from '../config/node-config.ts';
import { assembleArrays } from '../disk/assemble-arrays.ts';
import { matchDisk } from '../disk/match-disk.ts';
import { pullImage } from '../images/pull-image.ts';
import { networkOf } from '../network/node-network.ts';
import { fingerprintOf, maintenanceIdentity } from '../sim-pki.ts';
import { pace } from '../time/pace.ts';
import { aborted, sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import { runConfigured } from './configured-mode.ts';
import type { BootEnd } from './talos-host.ts';
import type { TalosNode } from './talos-node.ts';
import { isTalosAtLeast } from './talos-release.ts';

const task = 'runningMaintenance';

/** Maintenance mode: accepts a config from any client on the leased address, then installs. */
export async function runMaintenance(node: TalosNode, initialize: Sequence, signal: AbortSignal): Promise<BootEnd> {
  const { host } = node;
  const { clock } = host;
  const address = await host.lease(signal);
  if (address === undefined || signal.aborted) return 'off';
  node.change({ stage: 'maintenance', unmet: [], cidrs: [`${address}/${host.prefixLength}`] });
  for (const id of ['machined', 'apid', 'udevd', 'containerd', 'syslogd']) {
    node.setService(id, 'Running', 'Health check successful', true);
  }
  node.events.publish(TaskEventSchema, { task, action: TaskAction.START });
  const newIdentity = async () => {
    const identity = await maintenanceIdentity([node.address, node.hostname], clock);
    const controller = 'runtime.MaintenanceServiceInformController';
    node.say(
      `server certificate issued {"component": "controller-runtime", "controller": "${controller}", "fingerprint": "${fingerprintOf(identity)}"}`,
    );
    return identity;
  };
  const listener = await listenTalos(node, { address: node.address, identity: await newIdentity() });
  // Each certificate has a new key, so the fingerprint can change within one boot.
  node.renewCertificate = async () => listener.renew(await newIdentity());
  const config = await Promise.race([node.accepted, aborted(signal)]);
  if (config !== undefined) {
    node.events.publish(TaskEventSchema, { task, action: TaskAction.STOP });
    initialize.end();
    node.change({ stage: 'installing' });
    await clock.sleep(pace.configTakeover, signal);
  }
  await listener.close();
  return config === undefined ? 'off' : install(node, config, signal);
}

/**
 * The install sequence. The config is only in memory until the disk is written, so a failure returns to maintenance
 * mode. From Talos 1.13 on, a control plane serves its authenticated API on the new address during the install.
 */
async function install(node: TalosNode, config: NodeConfig, signal: AbortSignal): Promise<BootEnd> {
  const { host } = node;
  const { clock, random } = host;
  const named = networkOf(config, host);
  node.change({ isConfigured: true, config, cidrs: named.length > 0 ? named : node.cidrs });
  const answersMeanwhile = config.type === 'controlplane' && isTalosAtLeast(node.version, 13);
  const listener = answersMeanwhile ? await listenConfigured(node, config) : undefined;
  const sequence = new Sequence(node.events, 'install');
  /** Handles a fatal error as Talos does: logs it, waits and resets the machine, which loses the log. */
  const fail = async (reason: string): Promise<BootEnd> => {
    node.say(`task install (1/1): failed: ${reason}`);
    node.say('install sequence: failed');
    sequence.fail({ code: Code.FATAL, message: reason });
    return (await sleepUnlessAborted(pace.panicReboot, clock, signal)) ? 'reset' : 'off';
  };
  try {
    if (node.meta !== undefined) {
      node.say('install sequence: 0 phase(s)');
      sequence.end();
      await listener?.close();
      return await bootInstalled(node, config, signal);
    }
    sequence.go(phases.install);
    // Without an install disk, Talos 1.14 waits for LifecycleService.Install.
    if (config.install === undefined) {
      await aborted(signal);
      return 'off';
    }
    const image = config.install.image ?? defaultInstaller(node.version);
    node.say(`pulling image ${image}: starting...`);
    if (!(await sleepUnlessAborted(random.around(pace.pullInstaller), clock, signal))) return 'off';
    const version = versionOf(image);
    if (version === undefined || host.strikes('install-fails') || !(await pullImage(node, image)))
      return await fail(`failed to pull image "${image}": not found`);
    host.disks.push(...assembleArrays(config.arrays, host.disks));
    const target = matchDisk(config.install.disk, host.disks);
    if (target === undefined) return await fail('no disk matches the install disk selector');
    node.say(`installing Talos to ${target.hardware.path}`);
    if (!(await sleepUnlessAborted(random.around(pace.writeDisk), clock, signal))) return 'off';
    if (host.strikes('installer-fails')) {
      target.failInstall(version);
      node.meta = target.install?.meta;
      return await fail('task "upgrade" failed: exit code 1');
    }
    const isRetained = !host.strikes('back-in-maintenance') && !node.isOnTrial;
    target.writeTalos(version, isRetained ? config.text : undefined, schematicOf(image));
    sequence.go(phases.installed);
    node.change({ stage: 'rebooting' });
    return (await sleepUnlessAborted(random.around(pace.shutdown), clock, signal)) ? 'kexec' : 'off';
  } finally {
    await listener?.close();
  }
}

/**
 * If Talos has found META, it considers the machine installed: it saves the config and boots without writing the disk.
 * If the partition has since been wiped, there is no system disk and the boot waits for one until the machine is
 * rebooted.
 */
async function bootInstalled(node: TalosNode, config: NodeConfig, signal: AbortSignal): Promise<BootEnd> {
  const install = node.systemDisk?.install;
  node.change({ stage: 'booting' });
  if (install === undefined) {
    node.say('task diskSizeCheck (1/1): starting');
    new Sequence(node.events, 'boot').go(phases.findDisk);
    const listener = await listenConfigured(node, config);
    const action = await Promise.race([node.action, aborted(signal)]);
    const isOn = await sleepUnlessAborted(node.host.random.around(pace.shutdown), node.host.clock, signal);
    await listener?.close();
    action?.finish?.();
    return isOn && action !== undefined ? action.end : 'off';
  }
  install.config = config.text;
  return runConfigured(node, config, signal);
}
