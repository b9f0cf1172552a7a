import { describe, expect, it } from 'vitest';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { MacAddress } from '../../../core/values/mac-address.ts';
import { type MemberSources, withClassMembers } from './class-members.ts';

const mac = '52:54:00:00:00:01' as MacAddress;
const uuid = '4c4c4544-0000-1000-8000-000000000002';
const first = { name: 'storage-1', address: '10.0.0.50', mac };

function members(
  sources: Partial<MemberSources>,
  of: object = { addresses: '10.0.0.50-10.0.0.59' },
  listed: object[] = [],
) {
  const spec = {
    network: { subnet: '10.0.0.0/24', vip: '10.0.0.10' },
    classes: { storage: { role: 'worker', selector: 'true', count: 2, disk: { transport: 'nvme' }, ...of } },
    machines: listed,
  } as unknown as RackSpec;
  return withClassMembers(spec, { responding: [first], nodes: undefined, removed: [], ...sources })
    .machines.filter(({ isChosen }) => isChosen)
    .map((one) => [one.name, one.address, one.mac ?? one.uuid]);
}

describe('withClassMembers', () => {
  it('identifies a member by its MAC address, and a dead one by the UUID of its Node', () => {
    const nodes = [
      { name: 'storage-7', address: '10.0.0.56', uuid },
      { name: 'storage-1', address: '10.0.0.50' },
      { name: 'storage-old', address: '10.0.0.70' },
    ];
    expect(members({ nodes })).toEqual([
      ['storage-1', '10.0.0.50', mac],
      ['storage-7', '10.0.0.56', uuid],
    ]);
  });

  it('leaves a slot open that Kubernetes knows no Node for', () => {
    expect(members({ nodes: [] })).toHaveLength(1);
  });

  it('counts a missing member as unreachable while Kubernetes is down', () => {
    expect(members({})[1]).toEqual(['storage-2', '10.0.0.51', undefined]);
  });

  it('does not count a member that was removed or is listed in the rack file', () => {
    expect(members({ removed: ['storage-2'] })).toHaveLength(1);
    expect(members({}, {}, [{ name: 'storage-2', address: '10.0.0.51' }])).toHaveLength(1);
  });

  it('refuses if the address of a missing member cannot be derived', () => {
    expect(() => members({}, {})).toThrow(expect.objectContaining({ code: 'installer/class-member-unknown' }));
  });
});
