import { describe, expect, it } from 'vitest';
import type { FetchPinned, HttpResult, PinnedCall } from '../../../core/ports.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { redfishPower } from './redfish-power.ts';

const uuid = '4c4c4544-0051-3010-8052-b4c04f4e3732';
const { signal } = new AbortController();

interface Board {
  readonly documents?: Readonly<Record<string, object>>;
  readonly onPatch?: (call: PinnedCall, boot: Record<string, unknown>) => number;
  /** Answers a request in place of the BMC's usual handling. */
  readonly intercept?: (call: PinnedCall, path: string) => Partial<HttpResult> | undefined;
}

/** A fake BMC with one system. It applies requests unless the board's options override that. */
function board({ documents = {}, onPatch, intercept }: Board = {}) {
  const sent: string[] = [];
  const boot: Record<string, unknown> = { BootSourceOverrideMode: 'UEFI', BootSourceOverrideEnabled: 'Disabled' };
  const all: Readonly<Record<string, object>> = {
    '/redfish/v1/': { Systems: { '@odata.id': '/redfish/v1/Systems' } },
    '/redfish/v1/Systems': { Members: [{ '@odata.id': '/s/1' }] },
    '/s/1': {
      UUID: uuid.toUpperCase(),
      PowerState: 'On',
      Boot: boot,
      '@odata.etag': 'W/"7"',
      Actions: {
        '#ComputerSystem.Reset': { target: '/s/1/reset', 'ResetType@Redfish.AllowableValues': ['ForceOn', 'ForceOff'] },
      },
    },
    ...documents,
  };
  const fetchPinned: FetchPinned = async (call) => {
    const path = new URL(call.url).pathname;
    const answer = (status: number, content: object = {}) => ({ status, headers: {}, text: JSON.stringify(content) });
    const intercepted = intercept?.(call, path);
    if (intercepted !== undefined) return { ...answer(200), ...intercepted };
    if (call.method === 'GET') return answer(path in all ? 200 : 404, all[path]);
    sent.push(`${path} ${call.body ?? ''}`);
    if (call.method !== 'PATCH') return answer(204);
    const status = onPatch?.(call, boot) ?? 204;
    if (onPatch === undefined) Object.assign(boot, (JSON.parse(call.body ?? '') as { Boot: object }).Boot);
    return answer(status, { error: { message: 'as it likes' } });
  };
  const place = { address: '10.0.1.11', port: 443, certificate: undefined, login: { user: 'a', password: 'b' } };
  return { sent, power: (of = uuid) => redfishPower({ ...place, by: 'the board', uuid: of }, fetchPinned) };
}

describe('redfishPower', () => {
  it('sends only reset types that the BMC allows, wherever it lists them', async () => {
    const { power, sent } = board();
    await power().on(signal);
    await power().off('hard', signal);
    expect(sent).toEqual(['/s/1/reset {"ResetType":"ForceOn"}', '/s/1/reset {"ResetType":"ForceOff"}']);
    const reset = { target: '/s/1/reset', '@Redfish.ActionInfo': '/s/1/info' };
    const other = board({
      documents: {
        '/s/1': { UUID: uuid, Actions: { '#ComputerSystem.Reset': reset } },
        '/s/1/info': { Parameters: [{ Name: 'ResetType', AllowableValues: ['On'] }] },
      },
    });
    await other.power().on(signal);
    expect(other.sent).toEqual(['/s/1/reset {"ResetType":"On"}']);
    await expect(other.power().off('hard', signal)).rejects.toMatchObject({ code: 'pxe/power-cannot' });
  });

  it('requests a graceful shutdown even when the list of reset types is garbled', async () => {
    const allowed = ['On', 'ForceOff', 'GracefulShutdownGracefulRestart'];
    const reset = { target: '/s/1/reset', 'ResetType@Redfish.AllowableValues': allowed };
    const { power, sent } = board({
      documents: { '/s/1': { UUID: uuid, Actions: { '#ComputerSystem.Reset': reset } } },
    });
    await power().off('gently', signal);
    expect(sent).toEqual(['/s/1/reset {"ResetType":"GracefulShutdown"}']);
  });

  it.each([
    ['rejects every ETag', '"7"', ['"7"', undefined]],
    ['sends an empty ETag', '', [undefined]],
  ])('patches without If-Match when the BMC %s', async (_, etag, expected) => {
    const tags: unknown[] = [];
    const { power } = board({
      documents: { '/s/1': { UUID: uuid, '@odata.etag': etag } },
      onPatch({ headers }) {
        tags.push(headers?.['if-match']);
        return tags.at(-1) === undefined ? 204 : 412;
      },
    });
    await power().identify(true, signal);
    expect(tags).toEqual(expected);
  });

  it('quotes the reason for a 403 and does not blame the password', async () => {
    const text = JSON.stringify({ error: { message: 'Not licensed to perform this request' } });
    await expect(
      board({ intercept: () => ({ status: 403, text }) })
        .power()
        .status(signal),
    ).rejects.toMatchObject({
      code: 'pxe/power-forbidden',
      message: expect.stringContaining('Not licensed') as string,
    });
  });

  it('follows a redirect within the BMC, and none to another host', async () => {
    const hosts = new Set<string>();
    const redirectingTo = (location: string) =>
      board({
        documents: { '/redfish/v1': {} },
        intercept({ url }, path) {
          hosts.add(new URL(url).host);
          return path === '/redfish/v1/' ? { status: 308, headers: { location } } : undefined;
        },
      }).power();
    expect(await redirectingTo('/redfish/v1').status(signal)).toBe('on');
    await expect(redirectingTo('https://other.example/redfish/v1').status(signal)).rejects.toThrow('HTTP 308');
    expect([...hosts]).toEqual(['10.0.1.11']);
  });

  it('ignores an unavailable system of another node, unless its own system is not found', async () => {
    const { power } = board({
      documents: { '/redfish/v1/Systems': { Members: [{ '@odata.id': '/s/0' }, { '@odata.id': '/s/1' }] } },
      intercept: (_, path) => (path === '/s/0' ? { status: 503 } : undefined),
    });
    expect(await power().status(signal)).toBe('on');
    await expect(power('4c4c4544-0051-3010-8052-b4c04f4e3733').status(signal)).rejects.toThrow('HTTP 503');
  });

  it('logs in and out with a session when basic authentication is turned off', async () => {
    const log: string[] = [];
    const { power } = board({
      intercept({ method, headers = {}, body }, path) {
        if (path.endsWith('/Sessions') && body === '{"UserName":"a","Password":"b"}') {
          log.push('login');
          return { status: 201, headers: { 'x-auth-token': 't', location: 'https://10.0.1.11/sessions/1' } };
        }
        if (headers['x-auth-token'] !== 't') log.push('refused');
        else if (method === 'DELETE') log.push(`logout ${path}`);
        return headers['x-auth-token'] === 't' ? undefined : { status: 401 };
      },
    });
    const bmc = power();
    expect([await bmc.status(signal), await bmc.status(signal)]).toEqual(['on', 'on']);
    expect(log).toEqual(['refused', 'login', 'logout /sessions/1', 'login', 'logout /sessions/1']);
  });

  it('tries a wrong password only once when the BMC offers basic authentication', async () => {
    let requests = 0;
    const { power } = board({
      intercept() {
        requests += 1;
        return { status: 401, headers: { 'www-authenticate': 'Basic realm="BMC"' } };
      },
    });
    await expect(power().status(signal)).rejects.toMatchObject({ code: 'pxe/power-login-refused' });
    expect(requests).toBe(1);
  });

  it('takes no action when the BMC manages another machine, in either UUID byte order', async () => {
    const { power, sent } = board();
    await power('44454c4c-5100-1030-8052-b4c04f4e3732').on(signal);
    expect(sent).toHaveLength(1);
    await expect(power('4c4c4544-0051-3010-8052-b4c04f4e3733').off('hard', signal)).rejects.toMatchObject({
      code: 'pxe/power-system-unclear',
    });
    expect(sent).toHaveLength(1);
  });

  it('finds its system in a multi-node chassis', async () => {
    const { power } = board({
      documents: {
        '/redfish/v1/Systems': { Members: [{ '@odata.id': '/s/1' }, { '@odata.id': '/s/2' }] },
        '/s/2': { UUID: '4c4c4544-0051-3010-8052-b4c04f4e3733', PowerState: 'Off' },
      },
    });
    expect(await power().status(signal)).toBe('on');
    expect(await power('4c4c4544-0051-3010-8052-b4c04f4e3733').status(signal)).toBe('off');
  });

  it('sets the boot override with the ETag that the BMC requires', async () => {
    const tags: unknown[] = [];
    const { power, sent } = board({
      onPatch({ headers, body }, boot) {
        tags.push(headers?.['if-match']);
        if (headers?.['if-match'] !== '"7"') return 412;
        Object.assign(boot, (JSON.parse(body ?? '') as { Boot: object }).Boot);
        return 200;
      },
    });
    await power().bootFromNetworkOnce(signal);
    expect(tags).toEqual(['W/"7"', '"7"']);
    expect(sent[1]).toContain(
      '{"BootSourceOverrideEnabled":"Once","BootSourceOverrideTarget":"Pxe","BootSourceOverrideMode":"UEFI"}',
    );
  });

  it('verifies the override, tries the next variant and reports a failure', async () => {
    const { power, sent } = board({ onPatch: () => 200 });
    await expect(power().bootFromNetworkOnce(signal)).rejects.toThrow(mentions('the board', 'BMC'));
    expect(sent.map((one) => one.includes('BootSourceOverrideMode'))).toEqual([true, false]);
  });
});
