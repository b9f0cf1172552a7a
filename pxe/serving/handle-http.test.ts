import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { HttpRequest } from '../../core/ports.ts';
import { FakeClock, FakeFiles } from '../fake-world.fixture.ts';
import { handleHttp } from './handle-http.ts';

const content = Uint8Array.from({ length: 1000 }, (_, at) => at);

describe('handleHttp', () => {
  it('returns size and type for HEAD and the content for GET', async () => {
    const { sendRequest, files } = server();
    const headers = {
      'Content-Type': 'application/efi',
      'Accept-Ranges': 'bytes',
      ETag: '"one"',
      'Content-Length': '1000',
    };
    const head = await sendRequest('HEAD', '/talos-amd64.efi');
    expect(head).toEqual({ status: 200, headers });
    expect(files.openCount).toBe(0);
    const get = await sendRequest('GET', '/talos-amd64.efi');
    expect(get).toMatchObject({ status: 200, headers });
    expect(await Array.fromAsync(get.body as AsyncIterable<Uint8Array>)).toEqual([content]);
  });

  it.each([
    [1000, true],
    [10, false],
  ])('reports a transfer of %i bytes as complete: %s', async (bytes, complete) => {
    const { sendRequest, files, events } = server();
    (await sendRequest('GET', '/talos-amd64.efi')).onFinished?.(bytes);
    const about = { address: '10.0.0.9', file: 'talos-amd64.efi', protocol: 'http' };
    expect(events).toEqual([
      { type: 'file.started', ...about, bytes: 1000 },
      {
        type: 'file.served',
        ...about,
        bytes,
        complete,
        durationMillis: 0,
      },
    ]);
    expect(files.openCount).toBe(0);
  });

  it.each([
    ['bytes=0-99', 0, 100],
    ['bytes=900-', 900, 1000],
    ['bytes=-1', 999, 1000],
    ['bytes=990-5000', 990, 1000],
  ])('serves the range %s with Content-Range', async (range, start, end) => {
    const { sendRequest, events } = server();
    const response = await sendRequest('GET', '/talos-amd64.efi', { range });
    expect(response).toMatchObject({
      status: 206,
      headers: { 'Content-Length': String(end - start), 'Content-Range': `bytes ${start}-${end - 1}/1000` },
    });
    expect(await Array.fromAsync(response.body as AsyncIterable<Uint8Array>)).toEqual([content.subarray(start, end)]);
    response.onFinished?.(end - start);
    expect(events).toMatchObject([{ type: 'file.started' }, { complete: true }]);
  });

  it('returns the file size for an unsatisfiable range', async () => {
    const { sendRequest, files } = server();
    expect(await sendRequest('GET', '/talos-amd64.efi', { range: 'bytes=1000-' })).toEqual({
      status: 416,
      headers: { 'Content-Range': 'bytes */1000', 'Content-Length': '0' },
    });
    expect(files.openCount).toBe(0);
  });

  it.each([
    [{ 'if-match': '"one"', range: 'bytes=10-' }, 206],
    [{ 'if-match': '"another", "one"', range: 'bytes=10-' }, 206],
    [{ 'if-match': '*' }, 200],
    [{ 'if-match': '"another"', range: 'bytes=10-' }, 412],
    [{ 'if-range': '"one"', range: 'bytes=10-' }, 206],
    [{ 'if-range': '"another"', range: 'bytes=10-' }, 200],
    [{ range: 'bytes=1-2,4-5' }, 200],
    [{ range: 'lines=1-2' }, 200],
  ])('answers %j with %i, so that a download resumes only in the same file', async (headers, status) => {
    expect((await server().sendRequest('GET', '/talos-amd64.efi', headers)).status).toBe(status);
  });

  it('uses different content types for scripts and executables', async () => {
    const { sendRequest } = server();
    expect((await sendRequest('HEAD', '/talos-amd64.ipxe')).headers['Content-Type']).toBe('text/plain; charset=utf-8');
    expect((await sendRequest('HEAD', '/talos-amd64.linux')).headers['Content-Type']).toBe('application/octet-stream');
  });

  it.each(['/', '', 'talos-amd64.efi', '//talos-amd64.efi', '/talos-amd64.efi?x', '/srv/uki', '/../talos-amd64.efi'])(
    'returns 404 for %j',
    async (path) => {
      expect(await server().sendRequest('GET', path)).toEqual({ status: 404, headers: { 'Content-Length': '0' } });
    },
  );

  it('rejects uploads', async () => {
    expect(await server().sendRequest('PUT', '/talos-amd64.efi')).toMatchObject({
      status: 405,
      headers: { Allow: 'GET, HEAD' },
    });
  });

  it('returns 404 when the file has been removed', async () => {
    const { sendRequest, files } = server();
    files.contents.clear();
    expect((await sendRequest('GET', '/talos-amd64.efi')).status).toBe(404);
  });

  it('returns 500 and reports the reason when the file cannot be read', async () => {
    const { sendRequest, files, events } = server();
    files.open = () => Promise.reject(new Error('Input/output error'));
    expect((await sendRequest('GET', '/talos-amd64.efi')).status).toBe(500);
    expect(events).toMatchObject([
      { type: 'packet.dropped', reason: expect.stringContaining('Input/output') as string },
    ]);
  });
});

function server() {
  const files = new FakeFiles();
  files.contents.set('/srv/uki', content);
  files.revisions.set('/srv/uki', 'one');
  const events: Event[] = [];
  const pathOf = (name: string) => (/^talos-amd64\.[a-z]+$/.test(name) ? '/srv/uki' : undefined);
  const sendRequest = (method: string, path: string, headers: HttpRequest['headers'] = {}) =>
    handleHttp(
      { method, path, remoteAddress: '10.0.0.9', headers },
      { files, clock: new FakeClock(), emit: (event) => events.push(event), pathOf },
    );
  return { sendRequest, files, events };
}
