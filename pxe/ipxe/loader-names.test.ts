import { describe, expect, it } from 'vitest';
import { loaderNames } from './loader-names.ts';

describe('loaderNames', () => {
  it('lists each iPXE binary once', () => {
    expect(loaderNames()).toEqual(['undionly.kpxe', 'snponly.efi', 'snponly-arm64.efi']);
  });

  it('filters by architecture and firmware', () => {
    expect(loaderNames({ architectures: ['amd64'] })).toEqual(['undionly.kpxe', 'snponly.efi']);
    expect(loaderNames({ architectures: ['amd64'], firmware: 'uefi' })).toEqual(['snponly.efi']);
    expect(loaderNames({ architectures: ['arm64'], firmware: 'bios' })).toEqual([]);
  });
});
