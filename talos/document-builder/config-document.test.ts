import { describe, expect, it } from 'vitest';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { configDocument } from './config-document.ts';

describe('configDocument', () => {
  it('prepends apiVersion and kind to the fields', () => {
    expect(configDocument('v1.12', 'StaticHostConfig', { name: '10.0.0.20', hostnames: ['registry'] })).toEqual({
      apiVersion: 'v1alpha1',
      kind: 'StaticHostConfig',
      name: '10.0.0.20',
      hostnames: ['registry'],
    });
  });

  it('rejects a kind that is too new and names the required version', () => {
    expect(() => configDocument('v1.13', 'SysctlConfig', { params: {} })).toThrow(
      expect.objectContaining({
        code: 'talos/document-too-new',
        message: mentioning('SysctlConfig', 'v1.13', 'v1.14'),
      }),
    );
  });

  it('rejects and lists all fields and values that are too new, including inside lists', () => {
    const encryption = { provider: 'luks2' as const, keys: [{ slot: 0, tpm: { options: { pcrs: [7] } } }] };
    const fields = { name: 'data', volumeType: 'disk' as const, filesystem: { type: 'btrfs' as const }, encryption };
    expect(() => configDocument('v1.11', 'UserVolumeConfig', fields)).toThrow(
      mentions('volumeType', 'v1.12', 'filesystem.type=btrfs', 'v1.14', 'encryption.keys.tpm.options', 'v1.12'),
    );
    expect(() => configDocument('v1.12', 'UserVolumeConfig', fields)).toThrow(
      /^(?!.*(volumeType|encryption)).*filesystem\.type=btrfs.*v1\.14/,
    );
    expect(configDocument('v1.14', 'UserVolumeConfig', fields)).toMatchObject(fields);
    const older = { ...fields, volumeType: undefined, filesystem: { type: 'xfs' as const } };
    expect(configDocument('v1.12', 'UserVolumeConfig', older)).toMatchObject({ filesystem: { type: 'xfs' } });
  });

  it('rejects fields that do not match the schema, with the path of each problem', () => {
    const fields = { name: 'bond0', links: 'enp1s0', bondMode: 'best', speed: 1 } as never;
    expect(() => configDocument('v1.13', 'BondConfig', fields)).toThrow(
      expect.objectContaining({
        code: 'talos/document-malformed',
        message: mentioning('links', 'bondMode', 'speed'),
      }),
    );
  });
});
