import type { NodeView } from '../node/talos-host.ts';
import { type NodeResource, resource } from './node-resource.ts';

/** Resources for the loopback, the single NIC, and a virtual link like those on every Talos node. */
export function linkResources(node: NodeView): NodeResource[] {
  const { machine } = node.host;
  const common = { linkIndex: 0, queueDisc: 'fq_codel', mtu: 1500, port: 'Other', duplex: 'Unknown' };
  const link = (name: string, index: number, more: object) =>
    resource('network', 'LinkStatuses.net.talos.dev', name, { index, ...common, ...more });
  const address = (linkName: string, linkIndex: number, cidr: string, scope: string) =>
    resource('network', 'AddressStatuses.net.talos.dev', `${linkName}/${cidr}`, {
      address: cidr,
      linkIndex,
      linkName,
      family: 'inet4',
      scope,
      flags: 'permanent',
      priority: 0,
    });
  /** Only a link with a carrier reports its duplex mode. */
  const up = {
    duplex: 'Full',
    operationalState: 'up',
    linkState: true,
    flags: 'UP,BROADCAST,RUNNING,MULTICAST,LOWER_UP',
  };
  return [
    link('lo', 1, {
      type: 'loopback',
      hardwareAddr: '00:00:00:00:00:00',
      permanentAddr: '',
      broadcastAddr: '00:00:00:00:00:00',
      operationalState: 'unknown',
      flags: 'UP,LOOPBACK,RUNNING,LOWER_UP',
      linkState: true,
      kind: '',
      slaveKind: '',
    }),
    link(machine.link, 2, {
      type: 'ether',
      hardwareAddr: machine.mac,
      permanentAddr: machine.mac,
      broadcastAddr: 'ff:ff:ff:ff:ff:ff',
      ...up,
      kind: '',
      slaveKind: '',
      busPath: '0000:01:00.0',
      vendorID: '0x8086',
      productID: '0x1572',
      driver: 'i40e',
      vendor: 'Intel Corporation',
      product: 'Ethernet Controller X710 for 10GbE SFP+',
      speedMbit: 10_000,
    }),
    link('dummy0', 3, {
      type: 'ether',
      hardwareAddr: 'b6:1f:00:00:00:01',
      permanentAddr: '00:00:00:00:00:00',
      broadcastAddr: 'ff:ff:ff:ff:ff:ff',
      operationalState: 'down',
      flags: 'BROADCAST,NOARP',
      linkState: false,
      kind: 'dummy',
      slaveKind: '',
    }),
    address('lo', 1, '127.0.0.1/8', 'host'),
    ...node.cidrs.map((cidr) => address(machine.link, 2, cidr, 'global')),
    ...(node.heldVip === undefined ? [] : [address(machine.link, 2, `${node.heldVip}/32`, 'global')]),
    ...['accumulative', 'current', 'default', 'routed'].map((id) =>
      resource('network', 'NodeAddresses.net.talos.dev', id, { addresses: node.cidrs, sortAlgorithm: 'v1' }),
    ),
    resource('network', 'NetworkStatuses.net.talos.dev', 'status', {
      addressReady: node.cidrs.length > 0,
      connectivityReady: node.config?.isConnected ?? node.cidrs.length > 0,
      hostnameReady: node.config !== undefined,
      etcFilesReady: true,
    }),
  ];
}
