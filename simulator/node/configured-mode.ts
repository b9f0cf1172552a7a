import { Code } from '../../talos/gen/common/common_pb.ts';
import type { PowerAction } from '../api/power-action.ts';
import { phases, Sequence } from '../api/sequence.ts';
import { listenConfigured } from '../api/talos-listener.ts';
import type { NodeConfig } from '../config/node-config.ts';
import { fallbackKey } from '../disk/sim-disk.ts';
import { runEtcd } from '../etcd/etcd-service.ts';
import { runContainers } from '../images/run-containers.ts';
import { runControlPlane } from '../kubernetes/node-control-plane.ts';
import { isReadyInKubernetes, runKubelet } from '../kubernetes/node-kubernetes.ts';
import { networkOf } from '../network/node-network.ts';
import { waitUntilInSync } from '../time/machine-time.ts';
import { pace } from '../time/pace.ts';
import { aborted, sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import type { BootEnd } from './talos-host.ts';
import type { TalosNode } from './talos-node.ts';

/** Runs a configured node until a power action takes it down or it loses power. */
export async function runConfigured(node: TalosNode, config: NodeConfig, power: AbortSignal): Promise<BootEnd> {
  const { host } = node;
  const { clock, random } = host;
  const named = networkOf(config, host);
  const leased = named.length > 0 ? undefined : await host.lease(power);
  const cidrs = leased === undefined ? named : [`${leased}/${host.prefixLength}`];
  node.change({ isConfigured: true, config, cidrs });
  const stop = new AbortController();
  const signal = AbortSignal.any([power, stop.signal]);
  const isControlPlane = config.type === 'controlplane';
  // META key 9 holds the STATE encryption config: none.
  if (node.meta?.has(9) === false) node.writeMeta((meta) => meta.set(9, Buffer.from('null')));
  const boot = new Sequence(node.events, 'boot').go([...phases.findDisk, ...phases.boot]);
  await clock.sleep(random.around(pace.startServices), signal);
  for (const id of ['machined', 'udevd', 'containerd', 'cri', 'syslogd', 'auditd']) {
    node.setService(id, 'Running', 'Health check successful', true);
  }
  const services = [
    runApi(node, config, signal),
    runKubelet(node, config, signal),
    runContainers(node, config, signal),
    updateMachineStatus(node, config, boot, signal),
  ];
  if (isControlPlane) services.push(runEtcd(node, signal), runControlPlane(node, config, signal));
  const action = await Promise.race([node.action, aborted(power)]);
  if (action === undefined) {
    await Promise.all(services);
    return 'off';
  }
  if (isControlPlane) host.fabric.noteDeparture(node.hostname, node.etcdMemberId);
  const isPrepared = await prepare(node, action, power);
  stop.abort();
  await Promise.all(services);
  if (power.aborted) return 'off';
  if (isPrepared) action.finish?.();
  if (!(await sleepUnlessAborted(random.around(pace.shutdown), clock, power))) return 'off';
  return isPrepared ? action.end : 'kexec';
}

/**
 * Runs the part of a power action that precedes stopping services. Returns false if it fails; the node then only
 * reboots.
 */
async function prepare(node: TalosNode, action: PowerAction, power: AbortSignal): Promise<boolean> {
  const { clock, random } = node.host;
  const { sequence, actorId, stage } = action;
  const progress = new Sequence(node.events, sequence, actorId).go(phases.leave);
  node.change({ stage, unmet: [] });
  await clock.sleep(random.around(pace.drain), power);
  if (node.host.strikes('shutdown-hangs')) await aborted(power);
  try {
    await action.prepare?.(power);
    progress.go(phases.left);
    return true;
  } catch (reason) {
    const message = reason instanceof Error ? reason.message : String(reason);
    node.say(`${sequence} sequence: failed: ${message}`);
    progress.fail({ code: Code.FATAL, message });
    return false;
  }
}

/** Runs apid, and trustd on a control plane. A worker retries until a trustd signs its certificate. */
async function runApi(node: TalosNode, config: NodeConfig, signal: AbortSignal): Promise<void> {
  const { clock, random, fabric } = node.host;
  let trustdDown: (() => void) | undefined;
  const startTrustd = async () => {
    if (!(await waitUntilInSync(node.host, signal))) return;
    trustdDown = fabric.trustdUp(() => node.config ?? config, clock);
    node.setService('trustd', 'Running', 'Health check successful', true);
  };
  const trustd = config.type === 'controlplane' ? startTrustd() : Promise.resolve();
  try {
    node.setService('apid', 'Preparing', 'Running pre state', false);
    // If two machines have the same address, the first keeps it.
    const listen = () =>
      listenConfigured(node, config).catch((thrown: unknown) => {
        if ((thrown as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw thrown;
        return undefined;
      });
    let listener = await listen();
    while (listener === undefined) {
      if (!(await sleepUnlessAborted(random.around(pace.lookAgain), clock, signal))) return;
      listener = await listen();
    }
    node.setService('apid', 'Running', 'Health check successful', true);
    // A config applied at runtime may take the link down. Only the API is affected; the rest of the simulated node
    // keeps running.
    while (!signal.aborted) {
      if (node.isCutOff) {
        await listener?.close();
        listener = undefined;
      } else listener ??= await listenConfigured(node, config);
      await Promise.race([aborted(signal), node.linkChanged]);
    }
    await listener?.close();
  } finally {
    await trustd;
    trustdDown?.();
  }
}

/** Updates MachineStatus: the stage, `booting` until the services are up, and the unmet conditions. */
async function updateMachineStatus(
  node: TalosNode,
  config: NodeConfig,
  boot: Sequence,
  signal: AbortSignal,
): Promise<void> {
  const { clock, time } = node.host;
  const required = config.type === 'controlplane' ? ['apid', 'etcd', 'kubelet', 'trustd'] : ['apid', 'kubelet'];
  let shown = '';
  while (!signal.aborted) {
    const down = required.flatMap((id) => {
      const service = node.services.get(id);
      if (service?.state !== 'Running') return [`${id} not running`];
      return service.healthy === false ? [`${id} not healthy`] : [];
    });
    if (time.onlyServer !== undefined && node.config?.text.includes(time.onlyServer) === true) time.isInSync = true;
    const unmet = [
      ...(time.isInSync ? [] : [{ name: 'time', reason: 'time is not synced' }]),
      // A probe counts as soon as a config adds it.
      ...((node.config ?? config).isConnected ? [] : [{ name: 'network', reason: 'waiting on: connectivity' }]),
      ...(down.length === 0 ? [] : [{ name: 'services', reason: down.join(', ') }]),
      ...(isReadyInKubernetes(node, config)
        ? []
        : [{ name: 'nodeReady', reason: `node "${node.hostname}" status is not ready` }]),
    ];
    // Once running, the stage does not return to booting when a service fails.
    const stage = down.length === 0 || node.stage === 'running' ? 'running' : 'booting';
    const now = JSON.stringify([stage, unmet]);
    // A power action sets its own stage.
    if (now !== shown && (node.stage === 'booting' || node.stage === 'running')) {
      if (stage === 'running' && node.stage === 'booting') boot.end();
      node.change({ stage, unmet });
      clearUpgradeFallback(node);
    }
    shown = now;
    await clock.sleep(pace.lookAgain, signal);
  }
}

/** Removes the upgrade fallback once the node is running and ready. */
function clearUpgradeFallback(node: TalosNode): void {
  const isReady = node.stage === 'running' && node.unmet.length === 0;
  if (isReady && node.meta?.has(fallbackKey) === true) node.writeMeta((meta) => meta.delete(fallbackKey));
}
