import { describe, expect, it } from 'vitest';
import { defineFault } from '../../../core/fault.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import { type Machine, machineIdOf, type TalosObservation } from '../../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type MacAddress, parseMac } from '../../../core/values/mac-address.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { machineFinder } from './find-machine.ts';

const mac = (last: number): MacAddress => parseMac(`52:54:00:00:00:0${last}`)!;
const entry: MachineSpec = {
  name: 'cp-1',
  role: 'controlplane',
  mac: mac(1),
  address: '10.0.0.11',
  disk: { serial: 'S' },
};
const unreachable = defineFault<{ at: string }>('test/find-machine-foreign', {
  kind: 'operator',
  title: ({ at }) => `${at} is of another cluster`,
  state: () => '',
  remedy: () => '',
});
const answer = (address: string, owner: MacAddress): TalosObservation => ({
  address,
  ...inMaintenance,
  links: [{ name: 'eth0', mac: owner, isUp: true, isPhysical: true }],
});

function find(
  answers: Record<string, TalosObservation>,
  last?: string,
  twin?: Machine,
  lastReading?: Machine['lastReading'],
) {
  const requests: string[] = [];
  const machine: Machine = {
    id: machineIdOf(mac(1)),
    macs: [mac(1)],
    ...(last === undefined ? {} : { address: last }),
    ...(lastReading === undefined ? {} : { lastReading }),
  };
  const machines = [machine, ...(twin === undefined ? [] : [twin])];
  const finder = machineFinder({
    spec: { machines: [entry], network: { vip: '10.0.0.10' } } as unknown as RackSpec,
    rack: () => ({ machines: new Map(machines.map((one) => [one.id, one])) }),
    inspect: async (address) => {
      requests.push(address);
      const found = answers[address];
      if (found === undefined) throw unreachable({ at: address });
      return found;
    },
  });
  return { asked: requests, found: finder(entry, new AbortController().signal) };
}

describe('machineFinder', () => {
  it('finds the machine at its last known address or its configured address', async () => {
    const early = find({ '10.0.0.200': answer('10.0.0.200', mac(1)) }, '10.0.0.200');
    expect(await early.found).toMatchObject({ address: '10.0.0.200' });
    expect(early.asked.toSorted()).toEqual(['10.0.0.11', '10.0.0.200']);
    expect(await find({ '10.0.0.11': answer('10.0.0.11', mac(1)) }, '10.0.0.200').found).toMatchObject({
      address: '10.0.0.11',
    });
  });

  it('never queries the VIP, even if the machine was last seen there', async () => {
    const answers = Object.fromEntries(['10.0.0.10', '10.0.0.11'].map((at) => [at, answer(at, mac(1))]));
    const { asked: requests, found } = find(answers, '10.0.0.10');
    expect(await found).toMatchObject({ address: '10.0.0.11' });
    expect(requests).toEqual(['10.0.0.11']);
  });

  it('rejects a response from another machine', async () => {
    await expect(find({ '10.0.0.11': answer('10.0.0.11', mac(9)) }).found).rejects.toMatchObject({
      code: 'installer/no-answer',
      kind: 'environment',
      message: mentioning(mac(9), '10.0.0.11'),
    });
  });

  it('reports why each address failed', async () => {
    await expect(find({}, '10.0.0.200').found).rejects.toThrow(
      '10.0.0.11 is of another cluster; 10.0.0.200 is of another cluster',
    );
  });

  it('does not report a bug as an unreachable machine', async () => {
    const finder = machineFinder({
      spec: { machines: [entry], network: { vip: '10.0.0.10' } } as unknown as RackSpec,
      rack: () => ({ machines: new Map() }),
      inspect: () => Promise.reject(new TypeError('x is undefined')),
    });
    await expect(finder(entry, new AbortController().signal)).rejects.toMatchObject({ code: 'core/unexpected' });
  });

  it('queries no address if two machines match the entry', async () => {
    const lastReading = { at: 1, observation: answer('10.0.0.12', mac(1)) };
    const twin = { id: machineIdOf(mac(2)), macs: [mac(1), mac(2)], lastReading };
    const { asked: requests, found } = find({}, undefined, twin, lastReading);
    await expect(found).rejects.toMatchObject({ code: 'installer/machine-held' });
    expect(requests).toEqual([]);
  });
});
