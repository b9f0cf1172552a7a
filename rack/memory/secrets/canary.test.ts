import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { status } from '@grpc/grpc-js';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Event } from '../../../core/event.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import { type Plan, type Step, todo } from '../../../core/plan/step.ts';
import { seconds } from '../../../core/values/millis.ts';
import { generateSecrets } from '../../../installer/steps/generate-secrets.ts';
import { writeAccessFile } from '../../../installer/steps/write-access-file.ts';
import {
  connectTalos,
  decryptSecrets,
  parseSecretsFile,
  renderMachineConfig,
  renderTalosconfig,
} from '../../../talos/index.ts';
import { exampleRequest } from '../../../talos/testing/example-request.ts';
import { dumpThrown, leakFinder } from '../../../talos/testing/find-leaks.ts';
import { serveTalos, type TalosServer } from '../../../talos/testing/serve-talos.ts';
import { trueRandom } from '../../../talos/testing/true-random.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { createRenderer } from '../../../ui/index.ts';
import { type ClusterSecrets, clusterSecrets } from './cluster-secrets.ts';

/** OpenSSL validates certificates against the real time. */
const clock = Object.assign(new VirtualClock(), { now: () => new Date() });
const paths = {
  sealed: '/state/secrets.age',
  identity: '/keys.txt',
  journal: '/state/journal.jsonl',
  access: '/talosconfig',
};

describe('an installer run', () => {
  const files = new MemoryFiles();
  const secrets: ClusterSecrets = clusterSecrets({
    path: paths.sealed,
    identityPath: paths.identity,
    files,
    clock,
    random: trueRandom,
  });
  const events: Event[] = [];
  let leaksIn: (text: string) => string[];

  const run = async (plan: Plan) => {
    const journal = await Journal.open(paths.journal, { files, clock });
    const never = new AbortController().signal;
    return runPlan({
      plan,
      journal,
      clock,
      emit: (event) => events.push(event),
      pollEvery: seconds(1),
      pause: never,
      stop: never,
    });
  };
  /** All visible output of a run, plus the one unencrypted file in the state directory. */
  const shown = async () => [
    dumpThrown(events),
    await printed('plain'),
    await printed('json'),
    (await files.readText(paths.journal)) ?? '',
  ];
  const printed = async (kind: 'plain' | 'json'): Promise<string> => {
    const sink = new PassThrough();
    const output = text(sink);
    const input = Object.assign(new PassThrough(), { isTTY: false });
    const renderer = createRenderer({ kind, out: sink, err: sink, input, clock, isUtf8: true, hasColour: false });
    for (const event of events) renderer.show({ ...event, at: clock.now().toISOString() });
    await renderer.close();
    sink.end();
    return output;
  };

  beforeAll(async () => {
    const keep = generateSecrets({
      path: paths.sealed,
      exists: async () => (await secrets.read()) !== undefined,
      mint: () => secrets.mint(),
    });
    const access = writeAccessFile({
      what: 'talosconfig',
      path: paths.access,
      after: [keep.id],
      files,
      isCurrent: async () => true,
      make: async () => renderTalosconfig({ cluster: 'rack-1', endpoints: [], keys: (await secrets.keys())! }),
      onWritten: (path) => events.push({ type: 'file.written', path, what: 'opens the Talos API' }),
    });
    expect(await run([keep, access])).toMatchObject({ done: [keep.id, access.id], failed: [] });
    leaksIn = leakFinder((await secrets.read())!, {
      identity: (await files.readText(paths.identity))!,
      clientKey: (await secrets.keys())!.key,
    });
  });

  it('leaks no secret when it generates the secrets and writes the client configs', async () => {
    expect(events.map(({ type }) => type)).toContain('file.written');
    for (const seen of await shown()) expect(leaksIn(seen)).toEqual([]);
    expect(leaksIn((await files.readText(paths.sealed))!)).toEqual([]);
    // The secrets are in the intended files, which only their owner can read.
    expect(leaksIn((await files.readText(paths.access))!)).toEqual(['clientKey']);
    expect(leaksIn((await files.readText(paths.identity))!)).toEqual(['identity']);
    for (const path of [paths.access, paths.identity, paths.sealed]) expect(await files.mode(path)).toBe(0o600);
  });

  it('leaks no secret when a machine rejects its config and quotes it', async () => {
    const opened = (await secrets.read())!;
    const config = renderMachineConfig({ ...exampleRequest('controlplane'), secrets: opened });
    const quotes = config.match(/[^]{1,3000}/g)!;
    expect(quotes.flatMap(leaksIn).length).toBeGreaterThan(9);
    let requestCount = 0;
    const server: TalosServer = await serveTalos({
      authority: opened.osCa,
      demandsClientCertificate: false,
      clock,
      machine: {
        applyConfiguration: (_, answer) =>
          answer({ code: status.INVALID_ARGUMENT, details: `cannot read "${quotes[requestCount++] ?? ''}"` }),
      },
    });
    const step = (_: string, at: number): Step => ({
      id: `install/${at}`,
      title: 'Install',
      after: [],
      timeout: seconds(60),
      check: async () => todo('waits'),
      apply: async () => {
        const client = connectTalos({ address: '127.0.0.1', port: server.port });
        await client.applyConfiguration({ config, mode: 'AUTO' }).finally(() => client.close());
      },
    });
    const { failed } = await run(quotes.map(step));
    server.close();
    expect(failed).toHaveLength(quotes.length);
    for (const { fault } of failed) {
      expect(fault).toMatchObject({ code: 'talos/refused', message: expect.stringContaining('cannot read') as string });
      expect(leaksIn(dumpThrown(fault))).toEqual([]);
    }
    for (const seen of await shown()) {
      expect(seen).toContain('cannot read');
      expect(leaksIn(seen)).toEqual([]);
    }
  });

  it('leaks no secret when its files are corrupt, swapped or readable by others', async () => {
    const encrypted = files.contents.get(paths.sealed)!;
    const identity = files.contents.get(paths.identity)!;
    const plain = await decryptSecrets(
      new TextDecoder().decode(encrypted.bytes),
      new TextDecoder().decode(identity.bytes).trim(),
    );
    expect(parseSecretsFile(plain)).toEqual(await secrets.read());
    const bytes = (content: string) => ({ bytes: new TextEncoder().encode(content), mode: 0o600 });
    const spoilt: [code: string, change: () => void][] = [
      ['installer/secrets-too-open', () => files.contents.set(paths.sealed, { ...encrypted, mode: 0o644 })],
      ['installer/secrets-too-open', () => files.contents.set(paths.identity, { ...identity, mode: 0o640 })],
      ['talos/secrets-locked', () => files.contents.set(paths.sealed, bytes(plain))],
      ['talos/secrets-locked', () => files.contents.set(paths.identity, bytes('AGE-SECRET-KEY-1CANARY\n'))],
      ['installer/identity-missing', () => files.contents.set(paths.identity, bytes(plain))],
    ];
    for (const [code, change] of spoilt) {
      change();
      const again = clusterSecrets({
        path: paths.sealed,
        identityPath: paths.identity,
        files,
        clock,
        random: trueRandom,
      });
      const { failed } = await run([
        generateSecrets({
          path: paths.sealed,
          exists: async () => (await again.read()) !== undefined,
          mint: () => again.mint(),
        }),
      ]);
      expect(failed).toMatchObject([{ fault: { code } }]);
      expect(leaksIn(dumpThrown(failed))).toEqual([]);
      files.contents.set(paths.sealed, encrypted).set(paths.identity, identity);
    }
    for (const seen of await shown()) expect(leaksIn(seen)).toEqual([]);
  });
});
