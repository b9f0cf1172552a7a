import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { rackText } from '../../../test/catalog/rack-text.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const rackFile = readFileSync('examples/three-nodes/rack.yaml', 'utf8');

describe('rackwright validate', () => {
  const run = async (text: string, ...argv: string[]) => {
    const world = new CliWorld();
    await world.files.writeAtomically('/work/rack.yaml', text, 0o644);
    return { exitCode: await runCli(['validate', ...argv], world), ...world.said };
  };

  it('validates rack.yaml offline and lists missing files', async () => {
    const { exitCode, out } = await run(rackFile);
    expect([exitCode, out]).toEqual([0, mentioning('rack.yaml', 'rack-7', 3, 0)]);
    expect(out).toMatch(mentions('flux-install.yaml'));
  });

  it('warns about components that do not support the Kubernetes version, and still exits with 0', async () => {
    const text = rackText({ kubernetes: { version: 'v1.32.1' } });
    const { exitCode, out } = await run(text, '-o', 'json');
    expect([exitCode, (JSON.parse(out) as { warnings: string[] }).warnings]).toEqual([
      0,
      expect.arrayContaining([expect.stringContaining('cert-manager'), expect.stringContaining('linstorTls')]),
    ]);
  });

  it('reports the location of an error and exits with 4', async () => {
    const { exitCode, err } = await run(rackFile.replace('kind: Rack', 'kind: Rock'));
    expect([exitCode, err]).toEqual([4, expect.stringMatching(/rack\.yaml:\d+:\d+ kind/)]);
    expect(err.match(/rack\.yaml:\d+:\d+ kind/g)).toHaveLength(1);
  });
});
