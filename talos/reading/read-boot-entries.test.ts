import { describe, expect, it } from 'vitest';
import { decodeEfiText, nextBootEntryDiffers } from './read-boot-entries.ts';

describe('decodeEfiText', () => {
  it('decodes the name after the attributes of an EFI variable', () => {
    const name = Buffer.from('Talos-v1.13.9.efi\0', 'utf16le');
    expect(decodeEfiText(Buffer.concat([Buffer.from([7, 0, 0, 0]), name]))).toBe('Talos-v1.13.9.efi');
  });
});

describe('nextBootEntryDiffers', () => {
  it('reports no difference if either entry is unknown', () => {
    expect(nextBootEntryDiffers({ booted: 'Talos-v1.13.8.efi' })).toBe(false);
    expect(nextBootEntryDiffers({ booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.9.efi' })).toBe(true);
  });
});
