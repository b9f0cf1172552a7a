import type { MachineService } from '../../../talos/gen/machine/machine_pb.ts';
import {
  NetstatRequest_Filter as Filter,
  ConnectRecord_State as SocketState,
} from '../../../talos/gen/machine/usage_pb.ts';
import { processesOf } from '../../node/node-processes.ts';
import type { TalosNode } from '../../node/talos-node.ts';
import { readyVolumes } from '../../resources/volume-resources.ts';
import { filesOf, memoryKiB } from '../node-files.ts';
import type { TalosHandlers } from '../talos-call.ts';

type UsageHandlers = Pick<
  TalosHandlers<typeof MachineService>,
  'containers' | 'diskUsage' | 'memory' | 'mounts' | 'netstat' | 'processes' | 'stats'
>;

/** Mount points of the Talos partitions. */
const mountPoints: Readonly<Record<string, string>> = { EPHEMERAL: '/var', STATE: '/system/state' };

/** Process, container and resource usage calls. */
export function usageCalls(node: TalosNode): UsageHandlers {
  /** Lists Talos system containers only; pods are not simulated as containers. */
  const containers = (namespace: string) =>
    namespace === 'system' ? processesOf(node).filter(({ image, name }) => image !== undefined || name === 'apid') : [];
  return {
    containers: ({ namespace }) => ({
      messages: [
        {
          containers: containers(namespace).map(({ name, image = '', pid }) => ({
            ...{ namespace, id: name, podId: name, name, image, pid, status: 'RUNNING' },
          })),
        },
      ],
    }),

    stats: ({ namespace }) => ({
      messages: [
        {
          stats: containers(namespace).map(({ name, memoryBytes }) => ({
            ...{ namespace, id: name, podId: name, name, memoryUsage: BigInt(memoryBytes), cpuUsage: 1_000_000_000n },
          })),
        },
      ],
    }),

    async *diskUsage({ paths, all, recursionDepth }) {
      const files = [...filesOf(node)];
      for (const request of paths) {
        const root = request === '/' ? '' : request.replace(/\/+$/, '');
        const inside = (path: string, top: string) => path === top || path.startsWith(`${top}/`);
        if (!files.some(([path]) => path === root)) {
          yield { name: root, relativeName: root, error: `lstat ${root}: no such file or directory` };
          continue;
        }
        // A directory follows its contents, because its size is known only then.
        const below = files.filter(([path]) => inside(path, root)).toSorted(([one], [other]) => (one < other ? 1 : -1));
        for (const [path, file] of below) {
          const relativeName = path === root ? '.' : path.slice(root.length + 1);
          const depth = path === root ? 0 : relativeName.split('/').length;
          if ((file !== 'directory' && !all) || (recursionDepth > 0 && depth >= recursionDepth)) continue;
          const size = below.reduce((sum, [one, content]) => {
            return content === 'directory' || !inside(one, path) ? sum : sum + content.length;
          }, 0);
          yield { name: path === '' ? '/' : path, relativeName, size: BigInt(size) };
        }
      }
    },

    memory() {
      const used = processesOf(node).reduce((sum, { memoryBytes }) => sum + memoryBytes / 1024, 0);
      const free = BigInt(memoryKiB - used);
      return { messages: [{ meminfo: { memtotal: BigInt(memoryKiB), memfree: free, memavailable: free } }] };
    },

    mounts() {
      const volumes = readyVolumes(node).flatMap(({ id, on }) => {
        const mountedOn = mountPoints[id];
        if (on === undefined || mountedOn === undefined || node.config === undefined) return [];
        const size = on.disk.signatures.find(({ partition }) => partition === on.partition)?.sizeBytes ?? 0n;
        return [{ filesystem: `/dev/${on.disk.partitionName(on.partition)}`, size, available: size, mountedOn }];
      });
      const system = { filesystem: '/dev/loop0', size: 78_643_200n, available: 0n, mountedOn: '/' };
      return { messages: [{ stats: [system, ...volumes] }] };
    },

    netstat({ filter }) {
      // Established connections are not simulated: the only one would be the caller's.
      const listening = filter === Filter.CONNECTED ? [] : processesOf(node);
      const records = listening.flatMap(({ pid, name, ports }) =>
        ports.map((localport) => ({
          ...{ l4proto: 'tcp', localip: '0.0.0.0', localport, remoteip: '0.0.0.0', remoteport: 0 },
          ...{ state: SocketState.LISTEN, process: { pid, name } },
        })),
      );
      return { messages: [{ connectrecord: records }] };
    },

    processes: () => ({
      messages: [
        {
          processes: processesOf(node).map(({ pid, executable, memoryBytes }) => ({
            ...{ pid, ppid: pid === 1 ? 0 : 1, state: 'S', threads: 12, cpuTime: 1 },
            ...{ virtualMemory: BigInt(memoryBytes) * 10n, residentMemory: BigInt(memoryBytes) },
            ...{ command: executable.split('/').at(-1) ?? '', executable, args: executable },
          })),
        },
      ],
    }),
  };
}
