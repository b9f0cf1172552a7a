import { phases, Sequence } from '../api/sequence.ts';
import { readNodeConfig } from '../config/node-config.ts';
import { fallbackKey, installUpgrade, type TalosInstall } from '../disk/sim-disk.ts';
import { pace } from '../time/pace.ts';
import { aborted, sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import { runConfigured } from './configured-mode.ts';
import { runMaintenance } from './maintenance-mode.ts';
import type { BootEnd, BootFrom, TalosHost } from './talos-host.ts';
import { TalosNode } from './talos-node.ts';

/**
 * Runs one boot of Talos. A config on a disk's STATE partition is used even after a network boot; without one the node
 * enters maintenance mode.
 */
export async function runTalos(
  host: TalosHost,
  from: BootFrom,
  signal: AbortSignal,
  onBoot: (node: TalosNode) => void = () => undefined,
): Promise<BootEnd> {
  const { clock, random, counters } = host;
  const install = host.disks.find((disk) => disk.install !== undefined)?.install;
  await clock.sleep(random.around(from === 'kexec' ? pace.kexec : pace.kernelBoot), signal);
  if (signal.aborted) return 'off';
  counters.talosBoots += 1;
  if (install?.staged !== undefined && from !== 'network') {
    installUpgrade(install, ...install.staged);
    install.staged = undefined;
  }
  const entry = from === 'network' ? undefined : from === 'disk' ? install?.boot.select() : install?.boot.next;
  if (install !== undefined && entry !== undefined) {
    install.boot.running = entry;
    const end = await bootFault(host, install, entry, signal);
    if (end !== undefined) return end;
  }
  const version = install?.boot.files.get(entry ?? '') ?? host.machine.talosVersion;
  const node = new TalosNode(host, version, from === 'disk' ? install?.boot.selected : entry);
  onBoot(node);
  const initialize = new Sequence(node.events, 'initialize').go(phases.initialize);
  const ended = new AbortController();
  const onJump = async () => {
    await node.renewCertificate();
    node.change({});
    node.say('the clock was set by a time server');
  };
  const timeKept = host.time.keep(onJump, AbortSignal.any([signal, ended.signal]));
  try {
    const read = install?.config === undefined ? undefined : readNodeConfig(install.config, version);
    if (read !== undefined && 'config' in read) {
      initialize.end();
      new Sequence(node.events, 'install').end();
      return await runConfigured(node, read.config, signal);
    }
    counters.maintenanceBoots += 1;
    return await runMaintenance(node, initialize, signal);
  } finally {
    ended.abort();
    await timeKept;
  }
}

/** Applies any injected boot fault and returns how the boot ends; `undefined` if it proceeds normally. */
async function bootFault(
  host: TalosHost,
  { boot, meta }: TalosInstall,
  entry: string,
  signal: AbortSignal,
): Promise<BootEnd | undefined> {
  const afterPanic = async (end: BootEnd) =>
    (await sleepUnlessAborted(pace.panicReboot, host.clock, signal)) ? end : 'off';
  const isNew = meta.has(fallbackKey);
  if (isNew && host.strikes('upgrade-hangs')) boot.broken.add(entry);
  if (boot.broken.has(entry)) {
    await aborted(signal);
    return 'off';
  }
  if (isNew && host.strikes('upgrade-panics')) {
    boot.rollBack();
    return afterPanic('kexec');
  }
  return host.strikes('reboot-loop') ? afterPanic('reset') : undefined;
}
