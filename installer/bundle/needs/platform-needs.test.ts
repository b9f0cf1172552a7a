import { expect, it } from 'vitest';
import { rackWith } from '../../../test/catalog/rack-with.ts';
import { platformNeeds } from './platform-needs.ts';

it.each([
  ['oncall', 'url', /\/files\/grafana-oncall-app-[\d.]+\.zip:latest$/],
  ['kubevirt', 'url', /\/files\/kubevirt-v[\d.]+\.yaml:latest$/],
  ['objectstorage-controller', 'kustomize', /\/files\/objectstorage-controller-v[\d.]+\.yaml:latest$/],
])('bundles the file of %s from a %s origin', (id, type, name) => {
  const needs = platformNeeds(rackWith({ with: [id] }), []);
  expect(needs.filter(({ kind, component }) => kind === 'manifest' && component === id)).toMatchObject([
    { name: expect.stringMatching(name) as string, origin: { type } },
  ]);
});
