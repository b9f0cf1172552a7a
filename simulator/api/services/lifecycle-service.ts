import { status } from '@grpc/grpc-js';
import { minutes } from '../../../core/values/millis.ts';
import type { LifecycleService } from '../../../talos/gen/machine/lifecycle_pb.ts';
import { installUpgrade } from '../../disk/sim-disk.ts';
import type { TalosNode } from '../../node/talos-node.ts';
import { pace } from '../../time/pace.ts';
import { schematicOf, storeOf, versionOf, withDigest } from '../image-store.ts';
import { grubUpgradeOutput, preflightOutput, upgradeOutput, withTimestamps } from '../installer-output.ts';
import { Refusal, type TalosCall, type TalosHandlers } from '../talos-call.ts';

const busy = new WeakSet<TalosNode>();

/** machine.LifecycleService (Talos 1.13 and later). The gRPC status is OK whatever the installer's exit code. */
export function lifecycleHandlers(node: TalosNode): TalosHandlers<typeof LifecycleService> {
  const { clock, random, disks } = node.host;

  /** Runs the installer. `write` changes the disk and returns its log lines. */
  async function* run(image: string, { signal }: TalosCall, write: (version: string) => readonly string[]) {
    if (busy.has(node)) throw new Refusal(status.FAILED_PRECONDITION, 'another installation is in progress');
    busy.add(node);
    const exit = (code: number) => ({ progress: { response: { case: 'exitCode' as const, value: code } } });
    const version = versionOf(image) ?? node.version;
    try {
      yield* output(withTimestamps(preflightOutput(version, node.version), clock.now()));
      await clock.sleep(random.around(pace.writeDisk), signal);
      if (signal.aborted) return;
      if (node.host.strikes('upgrade-fails')) {
        yield* output('Error: no space left on device\n');
        yield exit(1);
        return;
      }
      yield* output(withTimestamps(write(version), clock.now()));
      node.change({});
    } finally {
      busy.delete(node);
    }
    if (node.host.strikes('upgrade-unheard')) await clock.sleep(minutes(24 * 60), signal);
    yield exit(0);
  }

  const present = (call: string, store: string, image: string) => {
    const digest = withDigest(image);
    const isThere = [...node.images].some(
      ([key, value]) => key === `${store} ${image}` || (key.startsWith(`${store} `) && value === digest),
    );
    const missing = `installer image "${image}" not found in containerd store: image "${image}": not found`;
    if (!isThere) throw new Refusal(status.INTERNAL, `${call} failed: ${missing}`);
  };

  return {
    async *install({ containerd, source, destination }, call) {
      if (node.meta !== undefined) throw new Refusal(status.ALREADY_EXISTS, 'machine is already installed');
      const image = source?.imageName ?? '';
      present('install', storeOf(node, containerd), image);
      const disk = disks.find(({ hardware }) => hardware.path === destination?.disk);
      if (disk === undefined) throw new Refusal(status.NOT_FOUND, `disk ${destination?.disk ?? ''} not found`);
      yield* run(image, call, (version) => {
        disk.writeTalos(version, node.config?.text);
        node.meta = disk.install?.meta;
        return [`installation of ${version} complete`];
      });
    },

    async *upgrade({ containerd, source }, call) {
      const disk = node.systemDisk;
      const install = disk?.install;
      if (disk === undefined || install === undefined) {
        throw new Refusal(status.FAILED_PRECONDITION, 'Talos is not installed');
      }
      const image = source?.imageName ?? '';
      present('upgrade', storeOf(node, containerd), image);
      yield* run(image, call, (version) => {
        const change = installUpgrade(install, version, schematicOf(image));
        return node.host.machine.bootLoader === 'grub'
          ? grubUpgradeOutput(disk, version)
          : upgradeOutput(disk, version, change, install.boot.selected);
      });
    },
  };
}

/** Streams output in 512-byte chunks that, like reads from a pipe, ignore line boundaries. */
function* output(text: string) {
  for (let at = 0; at < text.length; at += 512) {
    yield { progress: { response: { case: 'message' as const, value: text.slice(at, at + 512) } } };
  }
}
