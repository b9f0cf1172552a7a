import { expect, it } from 'vitest';
import { notEtcdMemberGate } from './not-etcd-member-gate.ts';

it.each([
  ['pass', ['cp-1', 'cp-3'], []],
  ['wait', ['cp-1', 'cp-2', 'cp-3'], []],
  ['wait', ['cp-1', 'cp-3'], ['etcd on cp-3 knows no leader']],
  ['wait', [], []],
])('returns %s for wiping cp-2 when etcd has the members %j and the problems %j', async (kind, names, problems) => {
  const members = names.map((hostname) => ({
    id: 1n,
    hostname,
    isLearner: false,
    isHealthy: true,
    isResponding: true,
  }));
  const gate = notEtcdMemberGate('cp-2', async () => ({ members, problems, doubts: [] }));
  expect(await gate.check(undefined, new AbortController().signal)).toMatchObject({ kind });
});
