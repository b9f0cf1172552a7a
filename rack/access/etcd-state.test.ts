import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import type { TalosClient } from '../../talos/index.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { readEtcdMembership, readEtcdState } from './etcd-state.ts';

const { signal } = new AbortController();
const fault = (code: string, kind: 'operator' | 'environment', title = code) =>
  new Fault({ code, kind, exitCode: 1, title, state: '', remedy: '', places: [] });
type Files = ReturnType<TalosClient['listFiles']>;

const machine = (
  state: string | undefined,
  paths: readonly string[] | Fault = [''],
  hostnames: string[] = [],
  messages: readonly string[] = [],
) => ({
  services: async () =>
    (state === undefined ? [] : [{ id: 'etcd', state, lastMessage: messages.at(-1) ?? '', messages }]) as never,
  dmesg: async function* () {
    const console = join(dirname(fileURLToPath(import.meta.url)), '../../talos/testdata/consoles/etcd-image.txt');
    const [untilPulled = ''] = (await readFile(console, 'utf8')).split('service[etcd](Running)');
    yield Buffer.from(untilPulled.replaceAll(/^\[ *[\d.]+\] /gm, ''));
  },
  etcdMembers: async () => hostnames.map((hostname) => ({ hostname, isLearner: false })) as never,
  listFiles: async function* () {
    if (paths instanceof Fault) throw paths;
    for (const path of paths) {
      const [relativePath, error] = path.split('!');
      yield { relativePath, ...(error === undefined ? {} : { error }) };
    }
  } as unknown as () => Files,
});

describe('readEtcdState', () => {
  it.each<[string, Parameters<typeof machine>, object]>([
    ['is waiting for bootstrap', ['Preparing'], { kind: 'waiting' }],
    ['is restarting with existing data', ['Preparing', ['', 'member']], { kind: 'unclear' }],
    [
      'is Preparing and listing files is forbidden',
      ['Preparing', fault('talos/forbidden', 'operator')],
      { kind: 'unclear' },
    ],
    [
      'is Preparing and listing files is unsupported',
      ['Preparing', fault('talos/not-supported', 'operator')],
      { kind: 'unclear' },
    ],
    ['is Preparing on a failing disk', ['Preparing', fault('talos/failed', 'environment')], { kind: 'unclear' }],
    ['is Preparing with unreadable data', ['Preparing', ['', 'member!I/O error']], { kind: 'unclear' }],
    ['is Preparing with an unreadable directory', ['Preparing', ['.!I/O error']], { kind: 'unclear' }],
    [
      'is Preparing before Talos has created its directory',
      ['Preparing', fault('talos/failed', 'environment', 'lstat /var/lib/etcd: no such file or directory')],
      { kind: 'waiting' },
    ],
    ['is Preparing with no directory', ['Preparing', fault('talos/not-found', 'operator')], { kind: 'waiting' }],
    ['is not started', [undefined], { kind: 'unclear' }],
    ['is starting', ['Starting'], { kind: 'unclear', reason: mentioning('Starting') }],
    ['runs', ['Running', [''], ['cp-1']], { kind: 'member' }],
    ['is Running and lists no members', ['Running'], { kind: 'unclear' }],
  ])('detects that etcd %s', async (_what, [state, paths, hostnames], view) => {
    expect(await readEtcdState(machine(state, paths, hostnames), signal)).toMatchObject(view);
  });

  it('distinguishes a bootstrapped etcd that is still pulling its image from one waiting for bootstrap', async () => {
    const image = mentions('registry.k8s.io/etcd:v3.6.12', 'connection reset by peer');
    expect(await readEtcdState(machine('Preparing', [''], [], ['Running pre state']), signal)).toEqual({
      kind: 'waiting',
      isBootstrapping: true,
      says: expect.stringMatching(image) as string,
    });
    const idle = {
      ...machine('Preparing', ['']),
      dmesg: async function* () {
        yield Buffer.from('[talos] service[etcd](Preparing): Running pre state\n');
      },
    };
    expect(await readEtcdState(idle, signal)).toEqual({ kind: 'waiting', isBootstrapping: false });
    const failed = machine('Failed', [''], [], ['Failed to run pre stage: no image']);
    expect(await readEtcdState(failed, signal)).toEqual({
      kind: 'waiting',
      says: mentioning('Failed to run pre stage: no image'),
    });
  });

  it('does not treat an unreachable machine as having no data', async () => {
    const unreachable = machine('Preparing', fault('talos/unreachable', 'environment'));
    await expect(readEtcdState(unreachable, signal)).rejects.toMatchObject({ code: 'talos/unreachable' });
  });
});

describe('readEtcdMembership', () => {
  const own = (status: bigint | Fault, paths: readonly string[] | Fault = ['.']) =>
    readEtcdMembership(
      {
        listFiles: machine(undefined, paths).listFiles,
        etcdStatus: async () => {
          if (status instanceof Fault) throw status;
          return { memberId: status } as never;
        },
      },
      signal,
    );
  const unreachable = fault('talos/unreachable', 'environment');

  it('gets the membership from the machine itself, including from a worker', async () => {
    expect(await own(7n)).toEqual({ kind: 'member', id: 7n });
    expect(await own(fault('talos/not-supported', 'operator'))).toEqual({ kind: 'none' });
  });

  it('treats an unreachable etcd as a possible member unless it has no data', async () => {
    expect(await own(unreachable, ['.', 'member'])).toEqual({ kind: 'unclear', reason: 'talos/unreachable' });
    expect(await own(unreachable, fault('talos/forbidden', 'operator'))).toMatchObject({ kind: 'unclear' });
    expect(await own(unreachable)).toEqual({ kind: 'none' });
    await expect(own(unreachable, unreachable)).rejects.toMatchObject({ code: 'talos/unreachable' });
  });
});
