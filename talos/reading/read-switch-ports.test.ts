import { expect, it } from 'vitest';
import type { Fault } from '../../core/fault.ts';
import { talosForbidden, talosUnreachable } from '../wire/talos-faults.ts';
import { withSwitchPorts } from './read-switch-ports.ts';

const call = { at: '10.0.0.1', call: 'List', reason: 'no' };
const before = {
  hardware: { system: { vendor: 'Supermicro' }, switchPorts: [{ link: 'eth0', switch: 'leaf-1', port: '7' }] },
};
const read = (fault: Fault) =>
  withSwitchPorts(
    before,
    {
      version: 'v1.15.0',
      client: {
        cosiList: () => {
          throw fault;
        },
      },
    },
    {},
  );

it('keeps the other facts and drops stale neighbors if the machine refuses to list them', async () => {
  const fault = talosForbidden(call);
  expect(await read(fault)).toEqual({
    hardware: { system: { vendor: 'Supermicro' } },
    unknown: [{ fact: 'neighbours', why: fault.message }],
  });
});

it('fails if the machine is unreachable', async () => {
  await expect(read(talosUnreachable(call))).rejects.toMatchObject({ code: 'talos/unreachable' });
});
