import { beforeAll, describe, expect, it } from 'vitest';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import {
  createClientKeys,
  createSecrets,
  mergeTalosconfig,
  parseEndpoint,
  type TalosRole,
  type TalosSecrets,
} from '../../talos/index.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { type TalosconfigChoice, talosconfigReader } from './read-talosconfig.ts';

const spec = {
  name: 'lab',
  network: { vip: '10.0.0.10' },
  machines: [{ address: '10.0.0.11' }],
} as unknown as RackSpec;
const start = new VirtualClock();
let secrets: TalosSecrets;

beforeAll(async () => {
  secrets = await createSecrets({ clock: start, random: trueRandom });
});

/** The last context is the current one. */
async function talosconfig(contexts: Record<string, string>, roles: TalosRole[] = ['os:reader'], hours = 1) {
  const keys = await createClientKeys(secrets, { roles, hours }, { clock: start, random: trueRandom });
  return Object.entries(contexts).reduce(
    (text, [cluster, endpoint]) => mergeTalosconfig(text, { cluster, endpoints: [endpoint], keys }).text,
    '',
  );
}

function reader(choice: TalosconfigChoice, texts: Record<string, string | undefined>) {
  let elapsed = 0;
  const clock = { now: () => new Date(start.now().getTime() + minutes(elapsed)), monotonic: () => minutes(elapsed) };
  const read = talosconfigReader({ spec, ...choice }, { clock, files: { readText: async (path) => texts[path] } });
  return (after = 0) => {
    elapsed += after;
    return read();
  };
}

describe('talosconfigReader', () => {
  it.each<[string, TalosconfigChoice, Record<string, string>, string | undefined]>([
    ['the named context', { path: '/a', context: 'x' }, { x: 'x.example', lab: '10.0.0.11' }, 'x'],
    ['the context with an address of the cluster', { path: '/a' }, { y: '10.0.0.11:50000', x: 'x.example' }, 'y'],
    ['the current one of two such contexts', { path: '/a' }, { lab: '10.0.0.11', y: '10.0.0.11' }, 'y'],
    ['the current context of a named file', { path: '/a' }, { x: 'x.example' }, 'x'],
    ['the context with the name of the cluster', { defaults: ['/a'] }, { lab: 'lb.example', x: 'x.example' }, 'lab'],
    ['no context of another cluster in a default file', { defaults: ['/a'] }, { x: 'x.example' }, undefined],
    ['a later default file', { defaults: ['/absent', '/broken', '/a'] }, { y: '10.0.0.10' }, 'y'],
  ])('selects %s', async (_, choice, contexts, expected) => {
    const read = reader(choice, { '/a': await talosconfig(contexts), '/broken': 'contexts: 3' });
    expect((await read())?.context).toBe(expected);
  });

  it.each<[TalosconfigChoice, string]>([
    [{ path: '/absent' }, 'rack/talosconfig-missing'],
    [{ path: '/broken' }, 'talos/talosconfig-invalid'],
    [{ path: '/omni' }, 'talos/context-without-certificate'],
    [{ path: '/omni', context: 'x' }, 'talos/context-unknown'],
    [{ defaults: ['/omni'], context: 'x' }, 'talos/context-unknown'],
  ])('refuses %j with %s', async (choice, code) => {
    const texts = { '/broken': 'contexts: 3', '/omni': 'context: a\ncontexts: {a: {endpoints: [omni.example]}}' };
    await expect(reader(choice, texts)()).rejects.toMatchObject({ code });
  });

  it.each([
    ['another endpoint', 'other.example', 'lab'],
    ['the same endpoint, as after a reinstall', 'lab.example', 'current'],
  ])('weighs the named context against a current one with another CA and %s', async (_, endpoint, expected) => {
    const ports = { clock: start, random: trueRandom };
    const contextOf = async (of: TalosSecrets, at: string) => {
      const { ca, cert, key } = await createClientKeys(of, { roles: ['os:admin'], hours: 1 }, ports);
      return { endpoints: [at], nodes: ['10.0.0.11'], ca: btoa(ca), crt: btoa(cert), key: btoa(key) };
    };
    const contexts = {
      lab: await contextOf(secrets, 'lab.example'),
      current: await contextOf(await createSecrets(ports), endpoint),
    };
    const read = reader({ defaults: ['/a'] }, { '/a': JSON.stringify({ context: 'current', contexts }) });
    expect((await read())?.context).toBe(expected);
  });

  it('reads the roles from the certificate', async () => {
    const read = reader({ path: '/a' }, { '/a': await talosconfig({ lab: 'a' }, ['os:reader', 'os:etcd:backup']) });
    expect((await read())?.roles.toSorted()).toEqual(['os:etcd:backup', 'os:reader']);
  });

  it('follows a file that is replaced, and keeps its keys while it is unchanged or absent', async () => {
    const texts: Record<string, string | undefined> = { '/a': await talosconfig({ lab: 'a' }) };
    const read = reader({ path: '/a' }, texts);
    const first = await read();
    expect(await read(1)).toBe(first);
    texts['/a'] = undefined;
    expect(await read(1)).toBe(first);
    await expect(read(90)).rejects.toMatchObject({ code: 'talos/client-certificate-expired' });
    texts['/a'] = await talosconfig({ lab: 'a' }, ['os:admin'], 6);
    expect((await read(1))?.roles).toEqual(['os:admin']);
  });
});

describe('parseEndpoint', () => {
  it.each([
    ['10.0.0.11', { address: '10.0.0.11' }],
    ['lb.example:443', { address: 'lb.example', port: 443 }],
    ['https://lb.example/', { address: 'lb.example', port: 443 }],
    ['fd00::1', { address: 'fd00::1' }],
    ['[fd00::1]:50001', { address: 'fd00::1', port: 50_001 }],
  ])('parses %s', (text, expected) => {
    expect(parseEndpoint(text)).toEqual(expected);
  });
});
