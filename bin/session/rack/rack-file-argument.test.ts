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

  it('is accepted after or before the machine', () => {
    expect(machineAndRackFile('cp-1', 'rack.yaml')).toEqual(['cp-1', 'rack.yaml']);
    expect(machineAndRackFile('racks/lab', 'cp-1')).toEqual(['cp-1', 'racks/lab']);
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
