import { minutes } from '../../../core/values/millis.ts';
import { LifecycleService, type LifecycleServiceInstallProgress } from '../../gen/machine/lifecycle_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';
import { openServerStream } from '../../wire/grpc-stream.ts';
import { talosInstallerFailed, talosStreamTruncated } from '../../wire/talos-faults.ts';
import { type ContainerdInstance, containerdInstances } from '../containerd-instance.ts';
import { LineSplitter } from '../line-splitter.ts';

export interface InstallerRequest {
  /** The installer image. Pull it to the machine first with `pullImage`. */
  readonly image: string;
  readonly from: ContainerdInstance;
  /** The installer's output, line by line. */
  readonly onLine?: (line: string) => void;
}

/**
 * Runs an installer on the machine (Talos 1.13 and later). Draining, checking etcd and rebooting are up to the caller.
 * Throws `talos/not-ready` if another installer is running, `talos/installer-failed` with the last lines of output, and
 * `talos/stream-cut` if the outcome is unknown.
 */
export interface LifecycleCalls {
  /** Installs Talos to a disk. Throws `talos/already-exists` if the machine is already installed. */
  lifecycleInstall(request: InstallerRequest & { disk: string }, options?: CallOptions): Promise<void>;
  /** Installs the new version alongside the running one, for the next boot. */
  lifecycleUpgrade(request: InstallerRequest, options?: CallOptions): Promise<void>;
}

export function lifecycleCalls(channel: GrpcChannel): LifecycleCalls {
  const { at } = channel;
  const lifecycle = LifecycleService.method;
  const sourceOf = ({ image, from }: InstallerRequest) => ({
    containerd: containerdInstances[from],
    source: { imageName: image },
  });
  // An installer that writes to a slow disk can be silent for a long time.
  const withLongDeadline = (options?: CallOptions) => ({ deadline: minutes(5), ...options });
  return {
    lifecycleInstall({ disk, ...request }, options) {
      const sent = { ...sourceOf(request), destination: { disk } };
      const messages = openServerStream(channel, lifecycle.install, sent, withLongDeadline(options));
      return watchInstaller(messages, request, { at, call: 'Install' });
    },
    lifecycleUpgrade(request, options) {
      const messages = openServerStream(channel, lifecycle.upgrade, sourceOf(request), withLongDeadline(options));
      return watchInstaller(messages, request, { at, call: 'Upgrade' });
    },
  };
}

/** Number of trailing output lines that a fault quotes. */
const quotedLineCount = 5;

/** Follows the installer to its exit code. The gRPC status is OK even if the installer failed. */
async function watchInstaller(
  messages: AsyncIterable<{ progress?: LifecycleServiceInstallProgress | undefined }>,
  { onLine }: InstallerRequest,
  about: { at: string; call: string },
): Promise<void> {
  const last: string[] = [];
  const lines = new LineSplitter((line) => {
    last.push(line);
    if (last.length > quotedLineCount) last.shift();
    onLine?.(line);
  });
  let exitCode: number | undefined;
  for await (const { progress } of messages) {
    if (progress?.response.case === 'message') lines.push(progress.response.value);
    if (progress?.response.case === 'exitCode') exitCode = progress.response.value;
  }
  lines.end();
  if (exitCode === undefined) throw talosStreamTruncated({ ...about, reason: 'the installer reported no exit code' });
  if (exitCode !== 0) throw talosInstallerFailed({ ...about, exitCode, output: last.join(' / ') });
}
