import { describe, expect, it } from 'vitest';
import { defineFault } from '../../../core/fault.ts';
import type { FetchHttp, HttpResult } from '../../../core/ports.ts';
import { SecretText } from '../../../core/values/secret-text.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { firstHostOf, parseReference, probeImage } from './probe-image.ts';

const unreachable = defineFault<{ url: string }>('test/probe-image-silent', {
  kind: 'environment',
  title: ({ url }) => `${url} is silent`,
  state: () => '',
  remedy: () => '',
});
const never = new AbortController().signal;
const image = 'ghcr.io/siderolabs/installer:v1.13.9';

function registry(answers: Record<string, Partial<HttpResult>>) {
  const requests: string[] = [];
  const fetchAnswer: FetchHttp = async ({ method, url, headers = {} }) => {
    const line = `${method} ${url}${headers['authorization'] === undefined ? '' : ` ${headers['authorization']}`}`;
    requests.push(line);
    const answer = answers[line];
    if (answer === undefined) throw unreachable({ url });
    return { status: 200, headers: {}, text: '', ...answer };
  };
  return { fetchAnswer, asked: requests };
}

const at = (base: string) => `HEAD ${base}/siderolabs/installer/manifests/v1.13.9`;

describe('probeImage', () => {
  it("queries the image's registry and returns the digest", async () => {
    const { fetchAnswer } = registry({
      [at('https://ghcr.io/v2')]: { headers: { 'docker-content-digest': 'sha256:1' } },
    });
    expect(await probeImage(image, undefined, fetchAnswer, never)).toEqual({ kind: 'present', digest: 'sha256:1' });
  });

  it('logs in at a mirror that asks, and sends its login to no other host', async () => {
    const basic = `Basic ${btoa('robot:secret')}`;
    const { fetchAnswer, asked: requests } = registry({
      [at('https://mirror.lab:5000/v2')]: { status: 401, headers: { 'www-authenticate': 'Basic realm="lab"' } },
      [`${at('https://mirror.lab:5000/v2')} ${basic}`]: { status: 404 },
      [at('https://ghcr.io/v2')]: { status: 401 },
    });
    const mirrors = { '*': { endpoints: ['https://mirror.lab:5000'], fallback: true } };
    const login = { username: 'robot', loaded: { password: new SecretText('secret') } };
    await probeImage(image, { mirrors, hosts: { 'mirror.lab:5000': login } }, fetchAnswer, never);
    expect(requests.filter((line) => line.includes(basic))).toEqual([`${at('https://mirror.lab:5000/v2')} ${basic}`]);
  });

  it('does not call an image missing while a mirror that may have it is unreachable', async () => {
    const { fetchAnswer } = registry({ [at('https://ghcr.io/v2')]: { status: 404 } });
    const mirrors = { '*': { endpoints: ['https://mirror.lab'], fallback: true } };
    expect(await probeImage(image, { mirrors }, fetchAnswer, never)).toMatchObject({ kind: 'not-probed' });
  });

  it('fetches an anonymous token and retries with it', async () => {
    const challenge =
      'Bearer realm="https://ghcr.io/token",service="ghcr.io",scope="repository:siderolabs/installer:pull"';
    const { fetchAnswer, asked: requests } = registry({
      [at('https://ghcr.io/v2')]: { status: 401, headers: { 'www-authenticate': challenge } },
      ['GET https://ghcr.io/token?service=ghcr.io&scope=repository%3Asiderolabs%2Finstaller%3Apull']: {
        text: '{"token":"t"}',
      },
      [`${at('https://ghcr.io/v2')} Bearer t`]: { status: 404 },
    });
    expect(await probeImage(image, undefined, fetchAnswer, never)).toEqual({
      kind: 'missing',
      says: mentioning('ghcr.io', 404),
    });
    expect(requests).toHaveLength(3);
  });

  it.each([
    ['the registry is unreachable', {}, /is silent/],
    ['access is denied', { status: 403 }, mentions('ghcr.io', 403)],
    ['the challenge is not understood', { status: 401, headers: { 'www-authenticate': 'Basic realm="x"' } }, /401/],
  ])('is inconclusive when %s', async (_what, answer, why) => {
    const { fetchAnswer } = registry(Object.keys(answer).length === 0 ? {} : { [at('https://ghcr.io/v2')]: answer });
    const found = await probeImage(image, undefined, fetchAnswer, never);
    expect(found).toMatchObject({ kind: 'not-probed', why: expect.stringMatching(why) as string });
  });

  it('queries mirrors first, and the upstream registry only if fallback is allowed', async () => {
    const mirrors = (fallback: boolean) => ({
      mirrors: { 'ghcr.io': { endpoints: ['http://10.0.0.5:5000'], fallback } },
    });
    const there = registry({ [at('http://10.0.0.5:5000/v2')]: {} });
    expect(await probeImage(image, mirrors(true), there.fetchAnswer, never)).toEqual({ kind: 'present' });
    expect(there.asked).toHaveLength(1);
    const gone = registry({ [at('http://10.0.0.5:5000/v2')]: { status: 404 }, [at('https://ghcr.io/v2')]: {} });
    expect(await probeImage(image, mirrors(true), gone.fetchAnswer, never)).toEqual({ kind: 'present' });
    expect(await probeImage(image, mirrors(false), gone.fetchAnswer, never)).toMatchObject({ kind: 'missing' });
  });

  it('appends /v2 to a mirror endpoint only when it lacks it, as Talos does', async () => {
    const mirrors = { 'ghcr.io': { endpoints: ['http://10.0.0.5:5000/v2/'], fallback: false } };
    const { fetchAnswer } = registry({ [at('http://10.0.0.5:5000/v2')]: {} });
    expect(await probeImage(image, { mirrors }, fetchAnswer, never)).toEqual({ kind: 'present' });
  });
});

describe('firstHostOf', () => {
  it('is the first host that a machine queries, including a wildcard mirror', () => {
    const mirror = { endpoints: ['http://10.99.0.1:5000'], fallback: false };
    expect(firstHostOf(image, undefined)).toBe('ghcr.io');
    expect(firstHostOf(image, { mirrors: { '*': mirror } })).toBe('10.99.0.1');
    expect(firstHostOf(image, { mirrors: { 'docker.io': mirror } })).toBe('ghcr.io');
  });
});

describe('parseReference', () => {
  it.each([
    [image, 'ghcr.io', 'siderolabs/installer', 'v1.13.9'],
    ['127.0.0.1:5000/a/b:v1', '127.0.0.1:5000', 'a/b', 'v1'],
    ['localhost/a:v1', 'localhost', 'a', 'v1'],
    ['siderolabs/installer', 'docker.io', 'siderolabs/installer', 'latest'],
    ['alpine:3', 'docker.io', 'library/alpine', '3'],
    ['r.io/a:v1@sha256:ab', 'r.io', 'a', 'sha256:ab'],
  ])('parses %s', (text, host, repository, version) => {
    expect(parseReference(text)).toEqual({ host, repository, version });
  });
});
