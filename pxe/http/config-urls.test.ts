import { beforeEach, describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { minutes } from '../../core/values/millis.ts';
import { FakeClock } from '../fake-world.fixture.ts';
import { ConfigUrls } from './config-urls.ts';

const config = 'apiVersion: v1alpha1\nkind: KmsgLogConfig\nname: top-secret\n';
const mac = '52:54:00:00:00:01' as MacAddress;
const machine = '10.0.0.9';

let clock: FakeClock;
let events: Event[];
let urls: ConfigUrls;
let address: string | undefined;
let made = 0;

beforeEach(() => {
  clock = new FakeClock();
  events = [];
  address = machine;
  urls = new ConfigUrls({ clock, random: { bytes: (count) => new Uint8Array(count).fill((made += 1)) } });
});

const sendRequest = (path: string, remoteAddress = machine, method = 'GET') =>
  urls.answer(
    { method, path, remoteAddress, headers: {} },
    { emit: (event) => events.push(event), addressOf: (one) => (one === mac ? address : undefined) },
  );
const offer = () => urls.offer({ mac, config, to: machine, validFor: minutes(10) });

describe('ConfigUrls', () => {
  it('serves a config to its machine once', () => {
    const path = offer();
    const response = sendRequest(path);
    expect(response).toMatchObject({
      status: 200,
      headers: { 'Content-Length': String(config.length), 'Cache-Control': 'no-store' },
    });
    expect(new TextDecoder().decode(response?.body as Uint8Array)).toBe(config);
    response?.onFinished?.(config.length);
    expect(sendRequest(path)?.status).toBe(404);
  });

  it('allows a retry after an interrupted download, but no concurrent downloads', () => {
    const path = offer();
    const first = sendRequest(path);
    expect(sendRequest(path)?.status).toBe(404);
    first?.onFinished?.(3);
    expect(sendRequest(path)?.status).toBe(200);
  });

  it('answers HEAD without consuming the URL', () => {
    const path = offer();
    expect(sendRequest(path, machine, 'HEAD')).toEqual({
      status: 200,
      headers: {
        'Content-Type': 'application/yaml',
        'Content-Length': String(config.length),
        'Cache-Control': 'no-store',
      },
    });
    expect(sendRequest(path)?.status).toBe(200);
  });

  it('rejects and reports a request from another address', () => {
    expect(sendRequest(offer(), '10.0.0.66')).toEqual({ status: 404, headers: { 'Content-Length': '0' } });
    expect(events).toMatchObject([{ type: 'packet.dropped', from: '10.0.0.66' }]);
  });

  it('serves only the machine’s current address', () => {
    const path = offer();
    address = undefined;
    expect(sendRequest(path)?.status).toBe(404);
    address = '10.0.0.10';
    expect([sendRequest(path)?.status, sendRequest(path, '10.0.0.10')?.status]).toEqual([404, 200]);
  });

  it('invalidates a URL on expiry and when a new one is issued', async () => {
    const [early, late] = [offer(), offer()];
    expect(sendRequest(early)?.status).toBe(404);
    await clock.advance(minutes(10));
    expect(sendRequest(late)?.status).toBe(404);
  });

  it('generates each URL from 24 random bytes', () => {
    const paths = [offer(), offer()];
    expect(new Set(paths).size).toBe(2);
    for (const path of paths) expect(path).toMatch(/^\/config\/[\w-]{32}$/);
  });

  it('ignores other paths and returns 404 for guessed URLs', () => {
    expect([sendRequest('/talos-amd64.efi'), sendRequest('/config'), sendRequest('/config/')?.status]).toEqual([
      undefined,
      undefined,
      404,
    ]);
  });

  it('keeps the config and the URL out of events', () => {
    const path = offer();
    sendRequest(path, '10.0.0.66');
    sendRequest(path)?.onFinished?.(config.length);
    sendRequest(path);
    const shown = JSON.stringify(events);
    expect(events.length).toBe(3);
    expect(shown).not.toContain('top-secret');
    expect(shown).not.toContain(path.slice('/config/'.length));
  });
});
