import { describe, expect, it } from 'vitest';
import { BootEntries } from './boot-entries.ts';

describe('boot entries', () => {
  it('number two after an upgrade, and a rollback selects the previous one', () => {
    const entries = new BootEntries('v1.13.8');
    expect(entries.rollBack()).toBe(false);
    expect(entries.upgrade('v1.13.9')).toMatchObject({ added: 'Talos-v1.13.9.efi', fallback: 'Talos-v1.13.8.efi' });
    expect(entries.next).toBe('Talos-v1.13.9.efi');
    expect(entries.rollBack()).toBe(true);
    expect(entries.next).toBe('Talos-v1.13.8.efi');
  });

  it('lose the running entry in an upgrade when another entry is the default', () => {
    const entries = new BootEntries('v1.13.8');
    entries.upgrade('v1.13.6');
    entries.picked = 'Talos-v1.13.8.efi';
    expect([entries.select(), entries.selected, entries.next]).toEqual([
      'Talos-v1.13.8.efi',
      'talos-v1.13.8.efi',
      'Talos-v1.13.6.efi',
    ]);
    expect(entries.upgrade('v1.13.7')).toMatchObject({ removed: ['Talos-v1.13.8.efi'], fallback: 'Talos-v1.13.6.efi' });
    expect([...entries.files.keys()]).toEqual(['Talos-v1.13.6.efi', 'Talos-v1.13.7.efi']);
  });

  it('distinguish two images of the same version', () => {
    const entries = new BootEntries('v1.13.9');
    expect(entries.upgrade('v1.13.9')).toMatchObject({ added: 'Talos-v1.13.9~1.efi', fallback: 'Talos-v1.13.9.efi' });
  });
});
