import { timestampFromDate } from '@bufbuild/protobuf/wkt';
import { status } from '@grpc/grpc-js';
import type { MachineService } from '../../../talos/gen/machine/machine_pb.ts';
import { applyConfiguration } from '../../config/apply-configuration.ts';
import { bootstrapEtcd } from '../../etcd/bootstrap-etcd.ts';
import { etcdCalls } from '../../etcd/etcd-calls.ts';
import { kubeconfigArchive } from '../../kubernetes/admin-kubeconfig.ts';
import type { TalosNode } from '../../node/talos-node.ts';
import { clientCalls } from '../calls/client-calls.ts';
import { fileCalls } from '../calls/file-calls.ts';
import { legacyImageCalls } from '../calls/legacy-image-calls.ts';
import { logCalls } from '../calls/log-calls.ts';
import { powerCalls } from '../calls/power-calls.ts';
import { usageCalls } from '../calls/usage-calls.ts';
import { requireControlPlane } from '../require-control-plane.ts';
import { Refusal, type TalosHandlers } from '../talos-call.ts';

/** machine.MachineService: every call that the Rackwright client makes, plus common talosctl diagnostics. */
export function machineHandlers(node: TalosNode): TalosHandlers<typeof MachineService> {
  const { machine, counters } = node.host;
  return {
    applyConfiguration(request, call) {
      let taken: ReturnType<typeof applyConfiguration>;
      try {
        taken = applyConfiguration(node, request);
      } catch (refusal) {
        counters.refusedConfigs += 1;
        throw refusal;
      }
      if (!request.dryRun) counters.appliedConfigs += 1;
      const { mode, details: modeDetails, takeEffect } = taken;
      call.afterReply(takeEffect);
      return { messages: [{ mode, modeDetails }] };
    },

    async bootstrap(request) {
      await bootstrapEtcd(node, request);
      return { messages: [{}] };
    },

    async *kubeconfig() {
      requireControlPlane(node, 'kubeconfig');
      if (node.config !== undefined) yield { bytes: await kubeconfigArchive(node.config, node.host.clock) };
    },

    serviceList() {
      const services = [...node.services.values()]
        .sort((one, other) => (one.id < other.id ? -1 : 1))
        .map(({ id, state, healthy, message, since }) => {
          const at = timestampFromDate(since);
          return {
            id,
            state,
            events: { events: [{ msg: message, state, ts: at }] },
            health: { unknown: healthy === undefined, healthy: healthy === true, lastMessage: '', lastChange: at },
          };
        });
      return { messages: [{ services }] };
    },

    serviceRestart({ id }) {
      if (id !== 'kubelet')
        throw new Refusal(status.UNKNOWN, `service "${id}" doesn't support restart operation via API`);
      const before = node.services.get(id);
      node.setService(id, 'Stopping', 'Sending SIGTERM to task kubelet', false);
      node.setService(id, before?.state ?? 'Preparing', before?.message ?? '', before?.healthy);
      return { messages: [{ resp: `Service "${id}" restarted` }] };
    },

    version() {
      const arch = machine.firmware.architecture === 11 || machine.firmware.architecture === 19 ? 'arm64' : 'amd64';
      const version = { tag: node.version, sha: 'simulated', built: '', goVersion: 'go1.26', os: 'linux', arch };
      return { messages: [{ version, platform: { name: 'metal', mode: 'metal' }, features: { rbac: true } }] };
    },

    ...clientCalls(node),
    ...etcdCalls(node),
    ...fileCalls(node),
    ...logCalls(node),
    ...legacyImageCalls(node),
    ...powerCalls(node),
    ...usageCalls(node),
  };
}
