import { expect, it } from 'vitest';
import type { Event } from '../../../../core/event.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { MemoryFiles } from '../../../../test/fakes/memory-files.ts';
import { mentioning } from '../../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../../test/fakes/virtual-clock.ts';
import { failureRecorder } from './record-failure.ts';

it('warns when the failure cannot be recorded on the Node', async () => {
  const events: Event[] = [];
  const refuse = () => Promise.reject(new Error('ECONNREFUSED'));
  const record = failureRecorder({
    ports: { files: new MemoryFiles(), clock: new VirtualClock() },
    options: { stateDirectory: '/state', emit: (event: Event) => void events.push(event) },
    cluster: { kube: refuse, talos: refuse },
  } as never);
  await record({ name: 'cp-1' } as MachineSpec, 'it fell back');
  expect(events).toMatchObject([{ type: 'plan.doubted', reason: mentioning('cp-1') }, { type: 'file.written' }]);
});
