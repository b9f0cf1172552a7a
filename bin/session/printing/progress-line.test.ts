import { Writable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { seconds } from '../../../core/values/millis.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { createProgram, leafCommands } from '../../create-program.ts';
import { runCli } from '../../run-cli.ts';
import { defaultActivity } from './default-activity.ts';
import { ProgressLine } from './progress-line.ts';
import { showProgress } from './show-progress.ts';

const erase = '\r\u001B[K';

function terminal({ isTty = true, isPiped = false, talk = {}, columns = 80 } = {}) {
  const written: string[] = [];
  const stream = (name: string, isTTY: boolean) => {
    const write = (chunk: Buffer, _: unknown, done: () => void) => {
      written.push(`${name}:${chunk.toString()}`);
      done();
    };
    return Object.assign(new Writable({ write }), { isTTY, columns });
  };
  const [out, err] = [stream('out', isTty && !isPiped), stream('err', isTty)];
  return { written, out, err, talk, clock: new VirtualClock(), env: { TERM: 'xterm' } };
}

/** The writes of a command that prints each text and sleeps for each number of seconds. */
async function writesOf(script: readonly (string | number)[], options?: Parameters<typeof terminal>[0]) {
  const world = terminal(options);
  const line = ProgressLine.open(world, 'Working');
  for (const step of script)
    if (typeof step === 'string') world.out.write(step);
    else await world.clock.sleep(seconds(step));
  line?.close();
  return world.written;
}

describe('ProgressLine', () => {
  it.each([false, true])(
    'appears after each silence of two seconds and is erased before output (piped: %s)',
    async (isPiped) => {
      expect(await writesOf([3.1, 'a\n', 1.9, 'b\n', 2.3], { isPiped })).toEqual([
        ...[`err:${erase}Working (2s)`, `err:${erase}Working (3s)`, `err:${erase}`, 'out:a\n', 'out:b\n'],
        ...[`err:${erase}Working (7s)`, `err:${erase}`],
      ]);
    },
  );

  it('prints lines to a pipe with --verbose', async () => {
    const options = { isTty: false, talk: { verbose: true } };
    expect(await writesOf([13], options)).toEqual(['err:Working (2s)\n', 'err:Working (12s)\n']);
  });

  it('prints nothing for short work, to a pipe, or with --quiet', async () => {
    const runs = [writesOf([1.9]), writesOf([9], { isTty: false }), writesOf([9], { talk: { quiet: true } })];
    expect(await Promise.all(runs)).toEqual([[], [], []]);
  });

  it.each([
    ['a prompt', 'Continue? [y/N] '],
    ['a screen that the command draws', '\u001B[?25lframe\n'],
  ])('does not overwrite %s', async (_, text) => {
    expect(await writesOf([text, 9])).toEqual([`out:${text}`]);
  });

  it('fits into a narrow terminal', async () => {
    expect(await writesOf([2.1], { columns: 5 })).toEqual([`err:${erase}Work`, `err:${erase}`]);
  });

  it('shows the counts of an activity, also in a command that is otherwise silent', async () => {
    const world = terminal();
    const line = ProgressLine.open(world, undefined);
    await showProgress(world, 'Reading', async (onProgress) => {
      onProgress?.(3, 10);
      await world.clock.sleep(seconds(2.1));
    });
    await world.clock.sleep(seconds(9));
    line?.close();
    expect(world.written).toEqual([mentioning(`err:${erase}Reading`, 3, 10, '2s'), `err:${erase}`]);
  });
});

describe('every command', () => {
  it('has a progress line, unless it runs until it is interrupted', () => {
    const program = createProgram({ world: new CliWorld(), typed: '', end: () => undefined }, '');
    const silent = leafCommands(program).filter(({ command }) => defaultActivity(command) === undefined);
    expect(silent.map(({ path }) => path).toSorted()).toEqual([
      'agent',
      'bundle host',
      'demo',
      'serve',
      'watch',
      'wizard',
    ]);
  });

  it('shows it without any code of its own, and leaves JSON intact', async () => {
    const world = new CliWorld();
    const { written, out, err, env } = terminal({ isPiped: true });
    const foldersIn = () => world.clock.sleep(seconds(3)).then(() => []);
    const slow = Object.assign(world, { out, err, env: { ...world.env, ...env }, foldersIn });
    expect(await runCli(['get', 'racks', '-o', 'json'], slow)).toBe(0);
    expect(written[0]).toMatch(mentions('err:', 'get racks'));
    const json = written.filter((one) => one.startsWith('out:')).map((one) => one.slice(4));
    expect(JSON.parse(json.join(''))).toMatchObject({ items: [] });
  });
});
