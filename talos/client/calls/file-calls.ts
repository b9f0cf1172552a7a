import { ContainerDriver } from '../../gen/common/common_pb.ts';
import { ListRequest_Type as FileType } from '../../gen/machine/file_pb.ts';
import { MachineService } from '../../gen/machine/machine_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';
import { openServerStream } from '../../wire/grpc-stream.ts';

export interface FileEntry {
  readonly path: string;
  /** Relative to the root of the listing. */
  readonly relativePath: string;
  readonly sizeBytes: bigint;
  /** Unix permission bits. */
  readonly permissions: number;
  readonly isDirectory: boolean;
  /** Target of a symbolic link. */
  readonly linksTo?: string;
  /** Why this entry could not be read. Other entries are unaffected. */
  readonly error?: string;
}

export interface ListFilesRequest {
  readonly root: string;
  /** Recursion depth below the root. By default, only direct children are listed. */
  readonly depth?: number;
  readonly types?: readonly (keyof typeof FileType)[];
}

export interface LogsRequest {
  /** `etcd`, `kubelet`, `apid`, … */
  readonly service: string;
  /** Number of trailing lines. Defaults to all that are retained. */
  readonly lastLines?: number;
  /** Streams until the caller stops. No idle timeout applies, because a healthy service may log nothing. */
  readonly follow?: boolean;
}

type Chunks = AsyncGenerator<Uint8Array, void, undefined>;

/** Reads files and logs as chunks split at arbitrary points. Complete only if the iteration ends without a fault. */
export interface FileCalls {
  dmesg(request?: { follow?: boolean; onlyNew?: boolean }, options?: CallOptions): Chunks;
  logs(request: LogsRequest, options?: CallOptions): Chunks;
  readFile(path: string, options?: CallOptions): Chunks;
  listFiles(request: ListFilesRequest, options?: CallOptions): AsyncGenerator<FileEntry, void, undefined>;
  /** Streams a gzipped tar archive of everything under the path. */
  copyOut(path: string, options?: CallOptions): Chunks;
}

export function fileCalls(channel: GrpcChannel): FileCalls {
  const machine = MachineService.method;
  return {
    dmesg: ({ follow = false, onlyNew = false } = {}, options) =>
      chunksOf(openServerStream(channel, machine.dmesg, { follow, tail: onlyNew }, { ...options, isEndless: follow })),
    logs({ service, lastLines = -1, follow = false }, options) {
      const request = {
        namespace: 'system',
        id: service,
        driver: ContainerDriver.CONTAINERD,
        follow,
        tailLines: lastLines,
      };
      return chunksOf(openServerStream(channel, machine.logs, request, { ...options, isEndless: follow }));
    },
    readFile: (path, options) => chunksOf(openServerStream(channel, machine.read, { path }, options)),
    copyOut: (rootPath, options) => chunksOf(openServerStream(channel, machine.copy, { rootPath }, options)),
    async *listFiles({ root, depth, types = [] }, options) {
      const request = {
        root,
        recurse: depth !== undefined,
        recursionDepth: depth ?? 0,
        types: types.map((type) => FileType[type]),
      };
      for await (const entry of openServerStream(channel, machine.list, request, options)) {
        yield {
          path: entry.name,
          relativePath: entry.relativeName,
          sizeBytes: entry.size,
          permissions: entry.mode & 0o777,
          isDirectory: entry.isDir,
          ...(entry.link === '' ? {} : { linksTo: entry.link }),
          ...(entry.error === '' ? {} : { error: entry.error }),
        };
      }
    },
  };
}

async function* chunksOf(messages: AsyncIterable<{ bytes: Uint8Array }>): Chunks {
  for await (const { bytes } of messages) {
    if (bytes.length > 0) yield bytes;
  }
}
