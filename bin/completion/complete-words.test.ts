import { describe, expect, it } from 'vitest';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import { runCli } from '../run-cli.ts';

const rackFile = `
name: rack-7
machines:
  - { name: cp-1, role: controlplane, disk: { serial: S1 } }
  - name: worker-1   # the first
    role: worker
    network: { links: [{ name: bond0 }] }
  - role: worker
    name: 'worker-2'
flux: { source: { name: fleet } }
`;

describe('completion', () => {
  const complete = async (...words: string[]) => {
    const world = new CliWorld();
    await world.files.writeAtomically('/work/rack.yaml', rackFile, 0o600);
    expect(await runCli(['complete', '--', ...words], world)).toBe(0);
    return world.said.out.split('\n').slice(0, -1);
  };
  const values = async (...words: string[]) => (await complete(...words)).map((line) => line.split('\t')[0]);

  it('completes commands and subcommands with their descriptions', async () => {
    expect(await complete('va')).toEqual([expect.stringMatching(/^validate\t\w+/)]);
    expect(await values('journal', '')).toEqual(['verify', 'show', 'compact']);
    expect(await values('comp')).toEqual(['completion']);
  });

  it('completes options and their values', async () => {
    expect(await values('get', 'machines', '--sc')).toEqual(['--scan']);
    expect(await values('get', 'machines', '-o', 'y')).toEqual(['yaml']);
    expect(await values('completion', '')).toEqual(['bash', 'zsh', 'fish']);
  });

  it('completes machine names from rack.yaml', async () => {
    expect(await values('reset', '')).toEqual(['cp-1', 'worker-1', 'worker-2']);
    expect(await values('up', '--confirm', 'w')).toEqual(['worker-1', 'worker-2']);
  });

  it('leaves file completion to the shell', async () => {
    expect(await values('up', '')).toEqual([]);
    expect(await values('up', '--state', '')).toEqual([]);
  });
});
