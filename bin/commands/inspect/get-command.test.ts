import { beforeEach, describe, expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { runCli } from '../../run-cli.ts';
import type { World } from '../../session/world.ts';

const at = '2026-01-01T00:00:00.000Z';
const home = '/home/.local/state/rackwright';

describe('rackwright get racks', () => {
  let world: World;
  let output: CliWorld['said'];
  const run = async (...argv: string[]) => {
    Object.assign(output, { out: '', err: '' });
    return { exitCode: await runCli(['get', 'racks', ...argv], world), ...output };
  };

  beforeEach(() => {
    const cli = new CliWorld();
    ({ said: output } = cli);
    world = Object.assign(cli, { writerOf: async (folder: string) => (folder.endsWith('/lab') ? 4711 : undefined) });
  });

  it('reports no racks as a message in a table and as an empty list in JSON', async () => {
    expect(await run()).toEqual({ exitCode: 0, out: '', err: expect.stringMatching(/^.+\n$/) as string });
    expect(JSON.parse((await run('-o', 'json')).out)).toMatchObject({ kind: 'RackList', items: [] });
  });

  it('lists the active process, last outcome and last command of each rack, and skips the rackless inventory', async () => {
    const note = (rack: string, event: StampedEvent) =>
      world.files.appendDurably(`${home}/${rack}/events.jsonl`, `${JSON.stringify(event)}\n`);
    for (const rack of ['lab', 'hall', '_machines'])
      await note(rack, { type: 'run.started', command: `rackwright up ${rack}.yaml`, rack, machines: [], at });
    await note('hall', { type: 'run.finished', outcome: 'not finished', exitCode: 6, at });
    expect((await run('-o', 'name')).out).toBe('rack/hall\nrack/lab\n');
    const { items } = JSON.parse((await run('-o', 'json')).out) as { items: unknown };
    const lastEventAt = at;
    expect(items).toMatchObject([
      { name: 'hall', lastCommand: 'rackwright up hall.yaml', outcome: 'not finished', lastEventAt },
      { name: 'lab', lastCommand: 'rackwright up lab.yaml', pid: 4711, lastEventAt },
    ]);
    expect((await run('-o', 'wide')).out).toMatch(/^lab +running .*4711.* 2026-01-01T\S+ +rackwright up lab\.yaml/m);
  });
});
