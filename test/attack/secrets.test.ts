import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodeFiles } from '../../bin/adapters/files/node-files.ts';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { clusterSecrets } from '../../rack/memory/secrets/cluster-secrets.ts';
import { resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import { leakFinder } from '../../talos/testing/find-leaks.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { withTestRack } from '../sim/harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 0 };
/** Secrets that an operator has put into the patches of the rack file. */
const own = {
  inFile: 'hunter2-in-a-file-7f3a',
  inManifest: 'hunter2-in-a-manifest-91c4',
  inline: 'hunter2-inline-c0de',
};
const patch = `
machine:
  files:
    - { path: /var/lib/token, permissions: 0o600, op: create, content: ${own.inFile} }
cluster:
  inlineManifests:
    - name: token
      contents: '{ apiVersion: v1, kind: Secret, metadata: { name: a }, stringData: { a: ${own.inManifest} } }'
`;
const patches = `
patches:
  all:
    - file: patch.yaml
    - inline: |
        machine: { env: { TOKEN: ${own.inline} } }
`;

const plain = { isPlain: true } as const;

/** The files that are meant to hold secrets. Each is readable only by its owner. */
const meant = /^(rack\.yaml|patch\.yaml|demo\.(kube|talos)config|\.config\/rackwright\/age\.key)$/;

describe('a complete install', () => {
  it('leaks no key, token or password to output or other files, and keeps its files private', () =>
    withTestRack(
      209,
      {
        change: (scenario) => resizeScenario(scenario, size),
        changeFile: (text) => resizeRackFile(text, size) + patches,
      },
      async (testRack) => {
        await writeFile(join(testRack.folder, 'patch.yaml'), patch);
        // Anything that this process does not mask is not masked by the command that it starts either.
        process.umask(0);
        const runs = [
          await testRack.run(['plan', 'install', 'rack.yaml', '--out', 'plan.json']),
          await testRack.run(['up', 'rack.yaml', '-v', '--yes', '--confirm', 'demo'], plain),
          await testRack.run(['up', 'rack.yaml', '-v', '--yes']),
          await testRack.run(['status', 'rack.yaml'], plain),
        ];
        expect(runs.map(({ exitCode }) => exitCode).slice(0, 3)).toEqual([2, 0, 0]);
        // A validation error gives the position, and not the value.
        await writeFile(join(testRack.folder, 'patch.yaml'), patch.replace('op:', 'opp:'));
        runs.push(await testRack.run(['up', 'rack.yaml', '--yes']));
        await writeFile(join(testRack.folder, 'patch.yaml'), patch.replace('content:', 'content: :'));
        runs.push(await testRack.run(['up', 'rack.yaml', '-v', '--yes'], plain));
        expect(runs.slice(-2).map(({ exitCode }) => exitCode)).toEqual([4, 4]);

        const identityPath = join(testRack.folder, '.config/rackwright/age.key');
        const state = join(testRack.folder, '.local/state/rackwright/demo');
        const ports = { files: nodeFiles, clock: nodeClock, random: trueRandom };
        const secrets = (await clusterSecrets({ path: join(state, 'secrets.age'), identityPath, ...ports }).read())!;
        const identity = await readFile(identityPath, 'utf8');
        const leaksIn = leakFinder(secrets, { identity, ...own });
        for (const run of runs) expect([leaksIn(run.out), leaksIn(run.err)]).toEqual([[], []]);
        const retained: string[] = [];
        for (const entry of await readdir(testRack.folder, { recursive: true, withFileTypes: true })) {
          const path = join(entry.parentPath, entry.name);
          const name = path.slice(testRack.folder.length + 1);
          if (!entry.isFile() || meant.test(name)) continue;
          retained.push(name);
          expect([name, leaksIn(await readFile(path, 'latin1'))]).toEqual([name, []]);
        }
        const modeOf = async (path: string) => ((await stat(path)).mode & 0o777).toString(8);
        const inState = retained
          .filter((name) => name.startsWith('.local/state'))
          .map((name) => join(testRack.folder, name));
        const files = [
          ...inState,
          identityPath,
          ...['plan.json', 'demo.kubeconfig', 'demo.talosconfig'].map((name) => join(testRack.folder, name)),
        ];
        for (const path of files) expect([path, await modeOf(path)]).toEqual([path, '600']);
        for (const path of [state, dirname(identityPath)]) expect([path, await modeOf(path)]).toEqual([path, '700']);
        expect(retained).toEqual(expect.arrayContaining(['plan.json', '.local/state/rackwright/demo/events.jsonl']));
        expect(leaksIn(patch)).toEqual(['inFile', 'inManifest']);
      },
    ));
});
