import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { findState } from './find-state.ts';

const rackFile = readFileSync('examples/three-nodes/rack.yaml', 'utf8');
const home = '/state/rackwright';

describe('the state directory of a rack', () => {
  let world: CliWorld;
  const find = async (text: string, state?: string) => {
    await world.files.writeAtomically('/work/rack.yaml', text, 0o644);
    return findState('rack.yaml', state === undefined ? {} : { state }, world);
  };

  beforeEach(() => {
    world = Object.assign(new CliWorld(), { env: { XDG_STATE_HOME: '/state' } });
  });

  it('is found while the rack file is being edited', async () => {
    expect(await find(`${rackFile}\nmachines:\n  - name: [half`)).toBe(`${home}/rack-7`);
  });

  it('follows the top-level name in any YAML style', async () => {
    expect(await find(`---\n${rackFile}`)).toBe(`${home}/rack-7`);
    expect(await find(rackFile.replace('name: rack-7', "name: 'quoted'"))).toBe(`${home}/quoted`);
    expect(await find(rackFile.replace('name: rack-7', '"name": quoted'))).toBe(`${home}/quoted`);
  });

  it('is not guessed', async () => {
    await expect(find(rackFile.replace('kind: Rack', 'kind: Shelf'))).rejects.toMatchObject({ exitCode: 4 });
    await expect(find(`${rackFile}\nname: another\n`)).rejects.toMatchObject({ exitCode: 4 });
    await expect(find(rackFile.replace('name: rack-7', 'name: [rack-7]'))).rejects.toMatchObject({ exitCode: 4 });
    await expect(findState('elsewhere.yaml', {}, world)).rejects.toMatchObject({ exitCode: 4 });
  });

  it('is the one given by --state, regardless of the rack file', async () => {
    expect(await find('', 'here')).toBe('/work/here');
  });
});
