import { expect, it } from 'vitest';
import { minutes } from '../values/millis.ts';
import { pass, wait } from './gate.ts';
import { overrideGates } from './override-gates.ts';
import { groupGateResults, previewGates } from './preview-gates.ts';
import { done, type Plan, todo } from './step.ts';

it('groups identical results across machines, worst first', () => {
  const neighbours = { id: 'neighbours', title: 'All other nodes are Ready' };
  const away = wait('Node node-9: NodeStatusUnknown');
  const results = groupGateResults([
    { gate: neighbours, machine: 'node-9', answer: pass },
    ...['cp-1', 'cp-2'].map((machine) => ({ gate: neighbours, machine, answer: away })),
  ]);
  expect(results.map(({ status, machines, says }) => [status, machines, says])).toEqual([
    ['wait', ['cp-1', 'cp-2'], 'Node node-9: NodeStatusUnknown'],
    ['pass', ['node-9'], undefined],
  ]);
});

it('evaluates all gates of pending steps and none of done or started steps', async () => {
  const gates = [wait('b is away'), pass].map((answer) => ({ id: answer.kind, title: '', check: async () => answer }));
  const plan = ['open', 'done', 'begun'].map((id) => ({
    id,
    title: id,
    machine: id,
    after: [],
    timeout: minutes(1),
    gates,
    check: async () => (id === 'done' ? done : todo('')),
  }));
  const journal = { pastOf: (id: string) => ({ uncertain: id === 'begun', confirmed: false }) };
  expect(await previewGates(plan, journal, new AbortController().signal)).toMatchObject([
    { gate: 'wait', machines: ['open'], says: 'b is away' },
    { gate: 'pass', machines: ['open'] },
  ]);
});

const away = { id: 'neighbours', title: '', check: async () => wait('b is away') };
const step = { id: 'a', title: '', after: [], timeout: minutes(1), gates: [away], check: async () => todo('') };
const survey = (plan: Plan) =>
  previewGates(plan, { pastOf: () => ({ uncertain: false, confirmed: false }) }, new AbortController().signal);

it('does not report an unreadable machine as passing its gates', async () => {
  const [result] = await survey([{ ...step, check: () => Promise.reject(new Error('no route')) }]);
  expect(result).toMatchObject({ gate: 'answers', status: 'wait', machines: ['a'] });
  expect(result?.says).toContain('no route');
});

it('reports the objection of an overridden gate', async () => {
  const plan = overrideGates([step], new Map([['neighbours', 'b is sold']]));
  expect(await survey(plan)).toMatchObject([{ status: 'pass', says: 'b is away' }]);
});

it('omits a gate that earlier steps will satisfy', async () => {
  expect(await survey([{ ...step, gates: [{ ...away, holdsLater: true }] }])).toEqual([]);
});
