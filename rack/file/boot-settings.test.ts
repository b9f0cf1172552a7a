import { describe, expect, it } from 'vitest';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { exampleSpec } from '../../talos/testing/example-request.ts';
import { withBootSettings } from './boot-settings.ts';

const example = exampleSpec();
const [entry] = example.machines;
if (entry === undefined) throw new Error('the example has no machine');
const boot = { kind: 'boot', machine: entry.name } as const;
const disk = { kind: 'local-disk', machine: entry.name } as const;
const document = (name: string) => ({ inline: `apiVersion: v1alpha1\nkind: KmsgLogConfig\nname: ${name}\n` });

const rackWith = (rack: Partial<RackSpec['boot']>, own: Partial<typeof entry> = {}, more: Partial<RackSpec> = {}) => ({
  ...example,
  ...more,
  boot: { ...example.boot, ...rack },
  machines: [{ ...entry, ...own }],
});

describe('boot settings from the rack file', () => {
  it('adds nothing if the rack file sets none', () => {
    expect([withBootSettings(boot, example), withBootSettings(disk, example)]).toEqual([boot, disk]);
  });

  it("prefers the machine's setting to the rack's", () => {
    const rack = { through: 'uefi-http', localDisk: 'exit' } as const;
    expect(withBootSettings(boot, rackWith(rack))).toEqual({ ...boot, through: 'uefi-http' });
    expect(withBootSettings(disk, rackWith(rack))).toEqual({ ...disk, through: 'exit' });
    const own = { boot: { through: 'ipxe', localDisk: 'silence' } } as const;
    expect(withBootSettings(boot, rackWith(rack, own))).toEqual({ ...boot, through: 'ipxe' });
    expect(withBootSettings(disk, rackWith(rack, own))).toEqual(disk);
    expect(withBootSettings(boot, rackWith(rack, { boot: { through: 'auto' } }))).toEqual(boot);
  });

  it('passes the maintenance configs of rack, class and machine, in that order', () => {
    const classes = { big: { maintenanceConfig: [document('class')] } };
    const own = { class: 'big', maintenanceConfig: [document('own')] };
    const spec = rackWith({ maintenanceConfig: [document('rack')] }, own, { classes });
    const intent = withBootSettings(boot, spec);
    const config = intent.kind === 'boot' ? intent.config : undefined;
    expect([...(config ?? '').matchAll(/name: (\w+)/g)].map(([, name]) => name)).toEqual(['rack', 'class', 'own']);
  });

  it('passes no maintenance config to an unknown or held machine', () => {
    const spec = rackWith({ maintenanceConfig: [document('rack')] });
    expect(withBootSettings({ kind: 'boot' }, spec)).toEqual({ kind: 'boot' });
    expect(withBootSettings({ kind: 'boot', machine: 'mac-of-a-candidate' }, spec)).not.toHaveProperty('config');
    const held = { kind: 'hold', reason: 'two entries mean it' } as const;
    expect(withBootSettings(held, spec)).toBe(held);
  });
});
