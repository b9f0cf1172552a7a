import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { runCli } from '../../run-cli.ts';

let world: CliWorld;
const power = async (...words: string[]) => ({ exitCode: await runCli(['power', ...words], world), ...world.said });

beforeEach(async () => {
  world = new CliWorld();
  await world.files.writeAtomically('/work/rack.yaml', readFileSync('examples/three-nodes/rack.yaml', 'utf8'), 0o644);
});

describe('power', () => {
  it('requires at least one machine name', async () => {
    expect(await power('off', 'rack.yaml')).toEqual({
      exitCode: 4,
      out: '',
      err: expect.stringMatching(/^.+\n$/) as string,
    });
  });

  it('explains how to configure power control for a machine that has none', async () => {
    const status = await power('status', 'cp-1');
    expect(status).toMatchObject({
      exitCode: 0,
      err: '',
      out: expect.stringMatching(/^cp-1 +unknown +none/m) as string,
    });
    const { exitCode, err } = await power('identify', 'cp-1');
    expect([exitCode, err]).toEqual([4, expect.stringContaining('rackwright power login')]);
  });
});
