import { describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { createProgram, leafCommands } from '../../create-program.ts';

function optionsOf(argv: readonly string[]): unknown {
  const program = createProgram({ world: new CliWorld(), typed: '', end: () => undefined }, '0', 'plan');
  const command = leafCommands(program).find(({ path }) => path === 'plan install')?.command;
  command?.parseOptions([...argv]);
  return command?.opts();
}

describe('plan install -o', () => {
  it.each([
    [['-o', 'x.plan.json'], { out: 'x.plan.json', output: 'text' }],
    [['-o', 'json', '-o', 'x.yaml'], { out: 'x.yaml', output: 'json' }],
    [['--out', 'json', '-o', 'json'], { out: 'json', output: 'json' }],
  ])('reads %j as %j', (argv, options) => {
    expect(optionsOf(argv)).toMatchObject(options);
  });

  it('does not take the name of an unsupported format for a file', () => {
    expect(() => optionsOf(['-o', 'yaml'])).toThrow(/--out/);
  });
});
