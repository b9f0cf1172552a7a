import { describe, expect, it } from 'vitest';
import { resourceKinds } from '../client/resources/resource-kinds.ts';
import { decodeEfiText, nextBootEntryDiffers, readBootEntries } from './read-boot-entries.ts';

describe('decodeEfiText', () => {
  it('decodes the name after the attributes of an EFI variable', () => {
    const name = Buffer.from('Talos-v1.13.9.efi\0', 'utf16le');
    expect(decodeEfiText(Buffer.concat([Buffer.from([7, 0, 0, 0]), name]))).toBe('Talos-v1.13.9.efi');
  });
});

describe('readBootEntries', () => {
  it.each([
    ['corrects a booted entry that is stale after a kexec', 'v1.13.9', 'Talos-v1.13.9~1.efi'],
    ['keeps a booted entry of the running version', 'v1.13.8', 'talos-v1.13.8.efi'],
  ])('%s', async (_what, tag, booted) => {
    const client = {
      version: async () => ({ tag }),
      readFile: () => [Buffer.from('\x07\0Talos-v1.13.9~1.efi\0', 'utf16le')],
      cosiList: async ({ type }: { type: string }) =>
        type === resourceKinds.bootedEntries.type ? [{ id: '', spec: { bootedEntry: 'talos-v1.13.8.efi' } }] : [],
    };
    expect(await readBootEntries(client as never)).toEqual({ booted, next: 'Talos-v1.13.9~1.efi' });
  });
});

describe('nextBootEntryDiffers', () => {
  it('reports no difference if either entry is unknown', () => {
    expect(nextBootEntryDiffers({ booted: 'Talos-v1.13.8.efi' })).toBe(false);
    expect(nextBootEntryDiffers({ booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.9.efi' })).toBe(true);
  });
});
