import { expect, it } from 'vitest';
import { createProgram } from '../../bin/create-program.ts';
import { CliWorld } from '../fakes/cli-world.ts';
import { renderCliReference } from './render-cli-reference.ts';

it('docs/cli.md matches the command definitions', async () => {
  const program = createProgram({ world: new CliWorld(), typed: '', end: () => undefined }, '1.2.3');
  await expect(renderCliReference(program)).toMatchFileSnapshot('../../docs/cli.md');
});
