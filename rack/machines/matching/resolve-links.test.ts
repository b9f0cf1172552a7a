import { describe, expect, it } from 'vitest';
import type { Link, TalosObservation } from '../../../core/machines/machine.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { parseMac } from '../../../core/values/mac-address.ts';
import { exampleRequest, exampleSpec } from '../../../talos/testing/example-request.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { resolveLinks } from './resolve-links.ts';

const mac = (last: number) => parseMac(`52:54:00:00:00:0${last}`)!;
const link = (name: string, last: number, more: Partial<Link> = {}): Link => ({
  name,
  mac: mac(last),
  isUp: true,
  isPhysical: true,
  ...more,
});
/** Port 1 is the one that the entry names. */
const links = [
  link('eno1', 1, { driver: 'igb', speedMbit: 1000 }),
  link('enp65s0f0', 3, { driver: 'mlx5_core', speedMbit: 25_000 }),
  link('enp65s0f1', 4, { driver: 'mlx5_core' }),
  link('bond9', 5, { isPhysical: false, driver: 'mlx5_core' }),
];
const observation = { links, addresses: [{ link: 'eno1', cidr: '10.0.0.200/24' }], address: '10.0.0.200' };

const choose = (network: object | undefined, more: Partial<MachineSpec> = {}) => {
  const { machine } = exampleRequest(
    'controlplane',
    exampleSpec({ machine: network === undefined ? {} : { network } }),
  );
  return resolveLinks({ ...machine, ...more }, observation as unknown as TalosObservation);
};
const bond = (members: object[], more: object = {}) => ({ bond: { mode: 'active-backup', members, ...more } });

describe('resolveLinks', () => {
  it('picks the link with the entry MAC address, otherwise the one that the machine responds on', () => {
    expect(choose(undefined)).toEqual({ link: 'eno1' });
    expect(choose(undefined, { mac: mac(3) })).toEqual({ link: 'enp65s0f0' });
    expect(choose(undefined, { mac: undefined })).toEqual({ link: 'eno1' });
  });

  it('picks bond ports by MAC address, name or driver, once each and physical only', () => {
    const both = { link: 'bond0', members: ['enp65s0f0', 'enp65s0f1'] };
    expect(choose(bond([{ mac: mac(3) }, { mac: mac(4) }]))).toEqual(both);
    expect(choose(bond([{ name: 'enp65s0f*' }], { count: 2 }))).toEqual(both);
    expect(choose(bond([{ driver: 'mlx5_core' }, { mac: mac(3) }]))).toEqual(both);
    expect(choose(bond([{ driver: 'mlx5_core', minSpeedMbps: 10_000 }]))).toMatchObject({ members: ['enp65s0f0'] });
  });

  it('picks exactly one port for each additional link', () => {
    expect(choose({ links: [{ mac: mac(3) }, { name: 'enp65s0f1' }] })).toEqual({
      link: 'eno1',
      ports: ['enp65s0f0', 'enp65s0f1'],
    });
  });

  it.each<[string, object, RegExp]>([
    ['a bond port is missing', bond([{ mac: mac(9) }]), mentions('network.bond.members[0]', 'node-1')],
    [
      'a bond has the wrong number of ports',
      bond([{ driver: 'mlx5_core' }], { count: 3 }),
      mentions('network.bond', 3, 2),
    ],
    ['an additional link matches two ports', { links: [{ driver: 'mlx5_core' }] }, /network\.links\[0\].*node-1.* 2 /],
    [
      'an additional link carries the machine address',
      { links: [{ name: 'eno1' }] },
      /network\.links\[0\].*node-1.*eno1/,
    ],
    [
      'an additional link is in the bond',
      { ...bond([{ driver: 'mlx5_core' }]), links: [{ mac: mac(3) }] },
      /network\.links\[0\].*enp65s0f0.*network\.bond\.members\[0\]/,
    ],
  ])('fails and lists the available links when %s', (_what, network, says) => {
    expect(() => choose(network)).toThrow(
      expect.objectContaining({
        code: 'installer/link-unclear',
        exitCode: 4,
        message: expect.stringMatching(says) as string,
      }),
    );
    expect(() => choose(network)).toThrow(/eno1 52:54:00:00:00:01 igb 1000 Mbit\/s up/);
  });
});
