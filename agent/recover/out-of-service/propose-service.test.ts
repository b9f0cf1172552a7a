import { expect, it } from 'vitest';
import { isOutOfService } from '../../../cluster/index.ts';
import type { MachinePower } from '../../../pxe/index.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import type { InMemoryCommand } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { withDeadWorker } from '../../../test/fakes/cluster/with-dead-worker.ts';
import { leaveCluster } from '../../node/remove/run-remove.ts';
import { proposeOutOfService } from './propose-service.ts';

const taint: InMemoryCommand = async (rack, entry, policy) =>
  runProposal(rack, await proposeOutOfService(rack, entry, policy));
const commands = [
  ['tainted', taint],
  ['removed', leaveCluster],
] as const;

it.each(commands)('a worker that returns during the backup is not %s', async (_what, command) => {
  const rack = await withDeadWorker();
  const outcome = await rack.run(command, 'node-1', (step) => {
    if (step === 'backup-etcd') rack.machines.boot(rack.machine('node-1'));
  });
  expect([outcome, rack.kubernetes.nodes().some(isOutOfService)]).toEqual(['installer/not-silent', false]);
});

it.each(commands)(
  'a worker that is powered on during the backup, but still unreachable, is not %s',
  async (_what, command) => {
    const rack = await withDeadWorker();
    let state = 'off';
    rack.power = { by: 'its switch', status: async () => state } as unknown as MachinePower;
    const outcome = await rack.run(command, 'node-1', (step) => {
      if (step === 'backup-etcd') state = 'on';
    });
    expect(outcome).toBe('agent/on-again');
  },
);

it.each(commands)('a worker without power control is not %s unless its name is typed', async (_what, command) => {
  const unnamed: InMemoryCommand = (rack, entry, policy) =>
    command(rack, entry, { ...policy, approval: { ...policy.approval, confirm: [] } });
  expect(await (await withDeadWorker()).run(unnamed, 'node-1')).toBe('installer/not-approved');
});
