import { expect, it } from 'vitest';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { mentions } from '../../fakes/mentions.ts';
import { expectExit, faultsOf } from '../harness/expect-exit.ts';
import { wipesOf, withTestRack } from '../harness/with-test-rack.ts';

const all = { controlPlanes: 1, workers: 1 };
const first = { controlPlanes: 1, workers: 0 };
const [cp, node] = ['127.187.1.11', '127.187.1.21'];
const yes = ['--yes', '--confirm', 'demo'];

it('finds machines that are already in maintenance mode by --address, for an install plan and for node add', () => {
  let whole = '';
  const changeFile = (text: string) => (whole = resizeRackFile(text, all));
  return withTestRack(187, { change: (scenario) => resizeScenario(scenario, all), changeFile }, async (testRack) => {
    // Another operator booted them, so those observations are in a different state directory.
    expectExit(await testRack.run(['plan', 'install', 'rack.yaml', '--out', 'his.json', '--state', 'his']), 2);
    const plan = (...flags: string[]) => testRack.run(['plan', 'install', 'rack.yaml', '--wait', '1', ...flags]);
    const unseen = await plan();
    expectExit(unseen, 6, 'core/step-timeout');
    expect(faultsOf(unseen)[0]?.title).toMatch(mentions('--address'));
    expectExit(await plan('--address', cp, '--address', node), 2);

    await testRack.changeFile((text) => resizeRackFile(text, first));
    expectExit(await testRack.up([...yes, '--state', 'ours', '--address', cp]), 0);
    await testRack.changeFile(() => whole);
    const add = ['node', 'add', 'rack.yaml', ...yes, '--state', 'ours', '--wait', '1'];
    expectExit(await testRack.run(add), 6, 'core/step-timeout');
    expectExit(await testRack.run([...add, '--address', node]), 0);
    expect([wipesOf(testRack, 'cp-1'), wipesOf(testRack, 'node-1')]).toEqual([1, 1]);
  });
});
