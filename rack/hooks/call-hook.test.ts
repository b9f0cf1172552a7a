import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, describe, expect, it } from 'vitest';
import { runProgramFor } from '../../bin/adapters/host/run-program.ts';
import { openHttp } from '../../bin/adapters/sockets/http/open-http.ts';
import type { Hook } from '../../core/rack-spec/keys/hooks.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { callHook } from './call-hook.ts';

const question = { hook: 'ops', when: 'before-machine', rack: 'lab', run: 'a1b2c3', machine: 'cp-1' } as const;
const { signal } = new AbortController();
const call = (more: Partial<Hook>) =>
  callHook(
    { name: 'ops', when: 'before-machine', minutes: 1, ...more },
    question,
    { runProgram: runProgramFor(undefined), openHttp },
    { directory: '/', signal },
  );

describe('a program hook', () => {
  it.each([
    ['exit 0', { kind: 'pass' }],
    ['echo not before six; exit 75', { kind: 'wait', reason: mentioning('ops', 'not before six') }],
    ['cat; exit 1', { kind: 'stop', fault: { message: mentioning('ops', JSON.stringify(question)) } }],
  ])('%s', async (script, answer) => {
    expect(await call({ program: ['sh', '-c', script] })).toMatchObject(answer);
  });

  it('rejects the operation when the program is missing', async () => {
    expect(await call({ program: ['/no/such/program'] })).toMatchObject({
      kind: 'stop',
      fault: { message: expect.stringContaining('ENOENT') as string },
    });
  });
});

describe('an HTTP hook', () => {
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      response.statusCode = Number(request.url?.slice(1));
      response.end(`${(JSON.parse(body) as typeof question).machine} is busy\n`);
    });
  });
  afterEach(() => server.close());

  it('maps the status code to a result and reports the body', async () => {
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const at = (status: number) =>
      call({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/${status}` });
    expect(await at(204)).toEqual({ kind: 'pass' });
    expect(await at(503)).toMatchObject({ kind: 'wait', reason: mentioning('ops', 'cp-1 is busy') });
    expect(await at(403)).toMatchObject({ kind: 'stop', fault: { code: 'rack/hook-refused' } });
  });
});
