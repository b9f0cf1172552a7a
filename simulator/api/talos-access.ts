import { status } from '@grpc/grpc-js';
import type { NodeView } from '../node/talos-host.ts';
import { isTalosAtLeast } from '../node/talos-release.ts';
import { Refusal } from './talos-call.ts';

/** Roles allowed per method, from the Talos RBAC rules. Unlisted methods require os:admin. */
const allowedRoles: Readonly<Record<string, readonly string[]>> = {
  ...rules(['os:admin', 'os:operator', 'os:reader'], 'machine.MachineService', [
    ...['Version', 'ServiceList', 'Events', 'Dmesg', 'Logs', 'List', 'ImageList'],
    ...['Containers', 'DiskUsage', 'Memory', 'Mounts', 'Netstat', 'Processes', 'Stats'],
  ]),
  ...rules(['os:admin', 'os:operator'], 'machine.MachineService', [
    ...['Reboot', 'Shutdown', 'ServiceRestart', 'ImagePull', 'EtcdAlarmDisarm', 'EtcdDefragment'],
  ]),
  ...rules(['os:admin', 'os:operator', 'os:reader', 'os:etcd:backup'], 'machine.MachineService', [
    'EtcdMemberList',
    'EtcdStatus',
    'EtcdAlarmList',
  ]),
  ...rules(['os:admin', 'os:operator', 'os:etcd:backup'], 'machine.MachineService', ['EtcdSnapshot']),
  ...rules(['os:admin', 'os:meta:writer'], 'machine.MachineService', ['MetaWrite', 'MetaDelete']),
  ...rules(['os:admin', 'os:operator', 'os:reader'], 'machine.ImageService', ['List']),
  ...rules(['os:admin', 'os:operator'], 'machine.ImageService', ['Pull']),
  ...rules(['os:admin', 'os:operator', 'os:reader'], 'time.TimeService', ['Time', 'TimeCheck']),
  ...rules(['os:admin', 'os:operator', 'os:reader'], 'cluster.ClusterService', ['HealthCheck']),
  ...rules(['os:admin', 'os:operator', 'os:reader'], 'inspect.InspectService', ['ControllerRuntimeDependencies']),
  ...rules(['os:admin', 'os:operator', 'os:reader'], 'cosi.resource.State', ['Get', 'List', 'Watch']),
};

function rules(roles: readonly string[], service: string, methods: readonly string[]) {
  return Object.fromEntries(methods.map((method) => [`${service}/${method}`, roles]));
}

/** Write methods that are allowed in maintenance mode. */
const openInMaintenance: ReadonlySet<string> = new Set([
  'machine.MachineService/ApplyConfiguration',
  'storage.StorageService/BlockDeviceWipe',
  'machine.LVMService/LogicalVolumeRemove',
  'machine.LVMService/VolumeGroupRemove',
  'machine.LVMService/PhysicalVolumeRemove',
  'machine.MDService/Destroy',
]);

/** All methods of the separate maintenance mode server in Talos before 1.13. */
const legacyMaintenanceMethods: ReadonlySet<string> = new Set([
  'machine.MachineService/ApplyConfiguration',
  'storage.StorageService/BlockDeviceWipe',
  'cosi.resource.State/Get',
  'cosi.resource.State/List',
  'cosi.resource.State/Watch',
]);
const refusedInLegacyMaintenance: ReadonlySet<string> = new Set(
  ['Version', 'Reset', 'Upgrade', 'MetaWrite', 'MetaDelete'].map((method) => `machine.MachineService/${method}`),
);

type Node = Pick<NodeView, 'isConfigured' | 'version'>;

/** Whether the node runs the separate maintenance mode server of Talos before 1.13. */
export const isLegacyMaintenance = (node: Node): boolean => !node.isConfigured && !isTalosAtLeast(node.version, 13);

/** Throws a `Refusal` if these roles may not make the call on this node. `path` is `service/Method`. */
export function authorizeCall(node: Node, path: string, roles: readonly string[]): void {
  if (isLegacyMaintenance(node)) {
    if (legacyMaintenanceMethods.has(path)) return;
    throw new Refusal(
      status.UNIMPLEMENTED,
      refusedInLegacyMaintenance.has(path)
        ? 'API is not implemented in maintenance mode'
        : `method ${path.split('/')[1] ?? ''} not implemented`,
    );
  }
  if (!node.isConfigured && openInMaintenance.has(path)) return;
  const allowed = allowedRoles[path] ?? ['os:admin'];
  const isNew = isTalosAtLeast(node.version, 13);
  const known = roles.filter((role) => role !== 'os:meta:writer' || isNew);
  if (!known.some((role) => allowed.includes(role))) throw new Refusal(status.PERMISSION_DENIED, 'not authorized');
}

const clientAuth = '1.3.6.1.5.5.7.3.2';

interface PeerCertificate {
  readonly subject: unknown;
  readonly ext_key_usage?: string[];
  readonly valid_from: string;
  readonly valid_to: string;
}

/** A grpc-js call that exposes the client certificate. */
export interface CallWithPeer {
  getAuthContext(): { sslPeerCertificate?: PeerCertificate };
}

/** Cached per call, because grpc-js parses the certificate on every access. */
const certificates = new WeakMap<CallWithPeer, PeerCertificate | undefined>();

function certificateOf(call: CallWithPeer): PeerCertificate | undefined {
  if (!certificates.has(call)) certificates.set(call, call.getAuthContext().sslPeerCertificate);
  return certificates.get(call);
}

/**
 * Throws a `Refusal` if the client certificate is expired or not yet valid by the node's clock. Real Talos aborts the
 * handshake instead.
 */
export function checkCertificateValidity(call: CallWithPeer, node: Pick<NodeView, 'isConfigured' | 'host'>): void {
  if (!node.isConfigured) return;
  const certificate = certificateOf(call);
  if (certificate === undefined) return;
  const now = node.host.clock.now().getTime();
  if (Date.parse(certificate.valid_from) <= now && now <= Date.parse(certificate.valid_to)) return;
  throw new Refusal(status.UNAVAILABLE, 'ssl/tls alert certificate expired: SSL alert number 45');
}

/**
 * The caller's roles: the organizations in its certificate, or os:reader in maintenance mode. Talos checks the key
 * usage during the handshake; the simulator checks it on the call.
 */
export function rolesOf(call: CallWithPeer, node: Node): readonly string[] {
  if (!node.isConfigured) return ['os:reader'];
  const certificate = certificateOf(call);
  if (certificate?.ext_key_usage?.join() !== clientAuth) return [];
  const { O } = certificate.subject as { O?: string | string[] };
  return O === undefined ? [] : [O].flat();
}
