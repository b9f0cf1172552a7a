import { beforeEach, describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { fileAndRackFile, machineAndRackFile } from './rack-file-argument.ts';

describe('the rack file argument', () => {
  let world: CliWorld;
  beforeEach(async () => {
    world = new CliWorld();
    await world.files.writeAtomically('/work/rack.yaml', 'apiVersion: rackwright.dev/v1alpha1\nkind: Rack\n', 0o644);
    await world.files.writeAtomically('/work/secrets.yaml', 'cluster: {}\n', 0o600);
  });

  it('is accepted after or before the machine', async () => {
    expect(await machineAndRackFile('cp-1', 'rack.yaml', world)).toEqual(['cp-1', 'rack.yaml']);
    expect(await machineAndRackFile('racks/lab', 'cp-1', world)).toEqual(['cp-1', 'racks/lab']);
  });

  it.each(['rack.conf', 'lab'])('is recognized in either place when it is called %s', async (name) => {
    await world.files.writeAtomically(`/work/${name}`, 'kind: Rack\n', 0o644);
    expect(await machineAndRackFile(name, 'cp-2', world)).toEqual(['cp-2', name]);
    expect(await machineAndRackFile('cp-2', name, world)).toEqual(['cp-2', name]);
  });

  it('is distinguished from another file by its content', async () => {
    const wanted = ['secrets.yaml', 'rack.yaml'];
    expect(await fileAndRackFile('secrets.yaml', 'rack.yaml', world)).toEqual(wanted);
    expect(await fileAndRackFile('rack.yaml', 'secrets.yaml', world)).toEqual(wanted);
    expect(await fileAndRackFile('rack.yaml', 'not-there-yet.yaml', world)).toEqual([
      'not-there-yet.yaml',
      'rack.yaml',
    ]);
  });
});
