import { expect, it } from 'vitest';
import type { KubeObject } from '../kube/kube-object.ts';
import { fluxProgress } from './flux-progress.ts';

const object = (kind: string, ready: string, revision: string, more: object = {}): KubeObject => ({
  ...{ apiVersion: 'v1', kind, metadata: { name: 'flux-system' }, ...more },
  status: {
    conditions: [{ type: 'Ready', status: ready, reason: 'Because' }],
    ...(kind === 'Kustomization' ? { lastAppliedRevision: revision } : { artifact: { revision } }),
  },
});
const source = object('GitRepository', 'True', 'b');

it.each([
  ['applied', 'the fetched revision is applied', object('Kustomization', 'True', 'b')],
  ['busy', 'a newer revision is fetched', object('Kustomization', 'True', 'a')],
  ['busy', 'it is reconciling periodically', object('Kustomization', 'Unknown', 'b')],
  ['failed', 'the same revision no longer applies', object('Kustomization', 'False', 'b')],
  ['failed', 'it is suspended', object('Kustomization', 'True', 'b', { spec: { suspend: true } })],
  ['absent', 'there is no Kustomization', undefined],
])('is %s when %s', (kind, _what, kustomization) => {
  expect(fluxProgress(source, kustomization)).toMatchObject({ kind });
});
