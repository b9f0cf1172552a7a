import { expect, it } from 'vitest';
import { minutes } from '../../core/values/millis.ts';
import { RunPublisher } from '../../rack/shared/publish-run.ts';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import { MemoryStore } from '../../test/fakes/memory-store.ts';
import { followRemoteRuns } from './follow-remote-runs.ts';

it("follows the agent's run from its start and across an API outage, and reports each event once", async () => {
  const [world, store, leaving] = [new CliWorld(), new MemoryStore(), new AbortController()];
  const { clock } = world;
  const started = { type: 'run.started', command: 'rackwright upgrade', rack: 'lab', machines: [] } as const;
  const agent = new RunPublisher(started, '/pod', { clock, host: { ...world.host, name: 'cp-1' } });
  const activity: boolean[] = [];
  const work = async () => {
    agent.connect({ store, id: 'abc', hasCluster: () => true });
    agent.note({ type: 'plan.approved', plan: 'digest' });
    await clock.sleep(minutes(1));
    store.isDown = true;
    agent.note({ type: 'step.started', step: 'upgrade/cp-2', title: '' });
    await clock.sleep(minutes(2));
    const duringOutage = [...activity];
    store.isDown = false;
    agent.note({ type: 'run.finished', outcome: 'upgraded', exitCode: 0 });
    await agent.close();
    await clock.sleep(minutes(1));
    leaving.abort();
    return duringOutage;
  };
  let working: Promise<boolean[]> | undefined;
  // The run starts only now, because virtual time does not wait for the modules that are loaded before.
  const open = async () => {
    working ??= work();
    return { store, stateDirectory: '/state' };
  };
  const onActive = (isActive: boolean) => void activity.push(isActive);
  const events = await Array.fromAsync(
    followRemoteRuns({ rackFile: 'rack.yaml' }, world, onActive, leaving.signal, open),
  );
  expect(events.map(({ type }) => type)).toEqual(['run.started', 'plan.approved', 'step.started', 'run.finished']);
  expect([await working, activity]).toEqual([[true], [true, false]]);
});
