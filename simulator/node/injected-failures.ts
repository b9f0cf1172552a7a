import type { TalosNode } from './talos-node.ts';

/** The only NTP server that a machine with `time-servers-gone` can reach. */
export const spareTimeServer = '192.0.2.123';

const etcdOf = ({ host, systemDisk }: TalosNode) => host.fabric.etcd.byId(systemDisk?.install?.etcd?.clusterId ?? 0n);

/** Failures that can be injected into a running machine. The last four take effect at its next boot. */
export const injectedFailures = {
  'etcd-corrupt': (node) => void etcdOf(node)?.alarms.push({ memberId: node.etcdMemberId ?? 0n, alarm: 'CORRUPT' }),
  'slow-while-leading'(node) {
    if (etcdOf(node)?.leader?.id !== node.etcdMemberId) return;
    for (const took of ['1.26s', '3.25s', '1.8s'])
      node
        .logOf('etcd')
        .write(JSON.stringify({ level: 'warn', ts: node.host.clock.now(), msg: 'slow fdatasync', took }));
  },
  'keeps-vip': (node) => node.change({ heldVip: node.config?.vip }),
  'deaf-on-vip'(node) {
    node.isUnreachableOnVip = node.heldVip !== undefined;
  },
  'hides-vip'(node) {
    node.isUnreachableOnVip = node.heldVip !== undefined;
    node.change({ heldVip: undefined });
  },
  'etcd-cut-off'(node) {
    const member = etcdOf(node)?.members.get(node.etcdMemberId ?? 0n);
    if (member !== undefined) member.isUp = false;
    node.isEtcdCutOff = true;
  },
  'new-volume': (node) => void node.mappedDevices.push('linstor_data-pvc--new_00000'),
  'etcd-damaged'({ systemDisk }) {
    if (systemDisk?.install?.etcd !== undefined)
      systemDisk.install.etcd = { ...systemDisk.install.etcd, isDamaged: true };
  },
  'state-lost': (node) => node.systemDisk?.erasePartition('STATE'),
  'certificate-ended'({ host }) {
    host.time.backdatesCertificates = true;
  },
  'time-servers-gone'({ host }) {
    host.time.onlyServer = spareTimeServer;
  },
} satisfies Record<string, (node: TalosNode) => void>;

export type InjectedFailure = keyof typeof injectedFailures;
