import { expect, it } from 'vitest';
import { proxyFor } from './proxy-rules.ts';

const proxy = 'http://proxy.example:3128';

it.each([
  ['https://ghcr.io', '', true],
  ['https://127.0.0.5', '', false],
  ['https://[::1]', '', false],
  ['https://localhost:5000', '', false],
  ['https://ghcr.io', '*', false],
  ['https://s3.corp.example', 'other, corp.example', false],
  ['https://corp.example', 'corp.example', false],
  ['https://corp.example', '.corp.example', true],
  ['https://notcorp.example', 'corp.example', true],
  ['https://s3.corp.example', '*.CORP.example', false],
  ['https://corp.example', 'corp.example:443', false],
  ['https://corp.example:8443', 'corp.example:443', true],
  ['https://10.1.2.3:5000', '10.0.0.0/8', false],
  ['https://11.1.2.3', '10.0.0.0/8,10.0.0.0/99', true],
  ['https://[fd00::1]', 'fd00::/8', false],
])('%s with NO_PROXY=%j is proxied: %s', (url, exempt, isProxied) => {
  expect(proxyFor(new URL(url), { HTTPS_PROXY: proxy, NO_PROXY: exempt })).toBe(isProxied ? proxy : undefined);
});

it('picks the variable by scheme, in either case, and adds a missing scheme', () => {
  const env = { https_proxy: 'secure.example:1', HTTPS_PROXY: '', HTTP_PROXY: proxy };
  expect(proxyFor(new URL('https://a.example'), env)).toBe('http://secure.example:1');
  expect(proxyFor(new URL('http://a.example'), env)).toBe(proxy);
});
