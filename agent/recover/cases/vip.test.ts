import { expect, it } from 'vitest';
import { healthySpec as spec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { healthyCluster } from '../../status/testing/healthy-cluster.ts';
import { vipLost } from './vip.ts';

const { vip = '', interface: name } = spec.network;
const { signal } = new AbortController();
const [ours, stranger] = ['52:54:00:00:00:01', '02:00:00:00:00:66'];
const neighbour = vip.replace(/\d+$/, '250');

/** Kubernetes responds everywhere except at the VIP, which no machine has on a link or in its config. */
const rackWhere = (holder: string, address: string) =>
  ({
    options: { rackFile: { spec }, stateDirectory: '/', pause: signal, stop: signal, emit: () => undefined },
    memory: { installOf: () => ({ macs: [ours] }) },
    cluster: {
      talos: (_entry: unknown, use: (client: object) => unknown) =>
        use({ cosiList: async () => [], cosiGet: async () => undefined }),
      kube: async () => false,
      kubeAt: async () => true,
    },
    ports: {
      clock: new VirtualClock(),
      knockUdp: async () => 'refused',
      files: { readText: async () => `${vip} 0x1 0x2 ${holder} * ${name}` },
      network: {
        interfaces: () => [{ name, ipv4: [{ address, prefixLength: 24 }] }],
        openUdp: async () => ({ send: () => undefined, close: async () => undefined }),
      },
    },
  }) as unknown as OpenRack;

it.each([
  ['an unknown host responds at it', stranger, neighbour, mentions(stranger, vip)],
  ['this computer has it', ours, vip, /^[^:]*10\.0\.0\.10$/],
  ['no config has it', ours, neighbour, mentions('VIP', 'cp-1', 'cp-2', 'cp-3')],
])('reboots nothing for a lost VIP when %s', async (_when, holder, address, message) => {
  await expect(
    vipLost.recover(rackWhere(holder, address), { says: '', evidence: [] }, {} as never, healthyCluster),
  ).rejects.toThrow(message);
});
