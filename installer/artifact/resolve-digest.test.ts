import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { resolveDigest } from './resolve-digest.ts';

it.each([
  ['image', 'registry.lab/a:1', true],
  ['image', 'registry.lab.example/a:1', false],
  ['chart', 'oci://registry.lab/charts/a:1', true],
  ['chart', 'oci://ghcr.io/charts/a:1', false],
] as const)('sends the mirror credentials for the %s %s: %s', async (kind, from, isSent) => {
  const calls: object[] = [];
  const refuse = async (call: { readonly url: string }) => {
    calls.push(call);
    return { url: call.url, status: 401, headers: {}, text: '', body: Readable.from([]) };
  };
  const spec = rackWith({ source: { charts: 'oci://registry.lab/charts' } });
  const deps = { spec, login: { user: 'a', password: 'b' }, fetchHttp: refuse, openHttp: refuse };
  expect(await resolveDigest({ kind, from }, deps, new AbortController().signal)).toEqual({
    why: expect.stringContaining('401') as string,
  });
  expect(JSON.stringify(calls).includes('Basic ')).toBe(isSent);
});

it.each([
  ['https://files.lab/operator.yaml', 'digest'],
  ['https://files.lab/plugin/download', 'digest'],
  ['https://git.lab/project?ref=v1', 'why'],
])('resolves the manifest %s to a %s', async (from, field) => {
  const answer = async ({ url }: { readonly url: string }) => ({
    url,
    status: 200,
    headers: {},
    text: '',
    body: Readable.from([Buffer.from('content')]),
  });
  const deps = { spec: rackWith({}), fetchHttp: answer, openHttp: answer };
  expect(await resolveDigest({ kind: 'manifest', from }, deps, new AbortController().signal)).toHaveProperty(field);
});
