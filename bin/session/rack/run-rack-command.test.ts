import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { directoryLocked } from '../../adapters/platform-faults.ts';
import { runCli } from '../../run-cli.ts';
import type { World } from '../world.ts';

/** Runs `up` while another process holds the lock, so that it starts and then fails with a fault that has a cause. */
describe('the verbosity of a rack command', () => {
  let world: World;
  let output: CliWorld['said'];
  const up = async (...flags: string[]) => {
    Object.assign(output, { out: '', err: '' });
    expect(await runCli(['up', 'rack.yaml', ...flags], world)).toBe(5);
    return { all: output.out + output.err, ...output };
  };

  beforeEach(async () => {
    const cli = new CliWorld();
    ({ said: output } = cli);
    const held = () =>
      Promise.reject(directoryLocked({ directory: '/state', pid: 4711 }, { cause: new Error('EEXIST') }));
    world = Object.assign(cli, { lock: held });
    await world.files.writeAtomically('/work/rack.yaml', readFileSync('examples/three-nodes/rack.yaml', 'utf8'), 0o644);
  });

  it('shows progress and the outcome by default', async () => {
    const { all } = await up();
    expect(all).toContain('rackwright up rack.yaml');
    expect(all).toMatch(mentions(4711, 'platform/held-by-another'));
    expect(all).not.toContain('EEXIST');
  });

  it('shows only errors with -q', async () => {
    const { all } = await up('-q');
    expect(all).toMatch(mentions(4711, 'platform/held-by-another'));
    expect(all).not.toContain('rackwright up rack.yaml');
  });

  it('shows every event and the causes of a fault with -v', async () => {
    const { err } = await up('-v');
    expect(err).toContain('Error: EEXIST');
    const events = err
      .split('\n')
      .flatMap((line) => (line.startsWith('{') ? [JSON.parse(line) as { type: string }] : []));
    expect(events.map(({ type }) => type)).toEqual(['run.started', 'run.finished']);
  });
});
