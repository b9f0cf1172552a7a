import { describe, expect, it } from 'vitest';
import { assetsOf } from '../../pxe/index.ts';
import { rackAssets } from '../boots/rack-assets.ts';
import { withBootSettings } from './boot-settings.ts';
import { loadFromMemory, refusalOf, smallRack } from './memory-rack.fixture.ts';

const bmc = '    bmc: { address: 10.0.1.11 }\n';
const rackWith = (boot: string, machine = bmc) => smallRack.replace(/^boot: .*/m, `boot: { ${boot} }`) + machine;
const withIso = 'through: virtual-media, virtualMedia: { iso: { amd64: talos.iso } }';

describe('boot.through: virtual-media', () => {
  it.each([
    ['through: virtual-media, assets: {}', ['metal-amd64.iso']],
    [`${withIso}, assets: {}`, []],
    ['assets: {}', []],
  ])('with %s, the assets include %j', async (boot, expected) => {
    const { spec } = await loadFromMemory(rackWith(boot));
    const assets = assetsOf(rackAssets({ spec, directory: '/rack', cache: undefined as never }).site);
    expect(assets.filter(({ kind }) => kind === 'iso').map(({ key }) => key.split('/').at(-1))).toEqual(expected);
  });

  it('needs no UKI, and offers the machine no network boot', async () => {
    const { spec } = await loadFromMemory(rackWith(withIso, `${bmc}    architecture: amd64\n`));
    expect(withBootSettings({ kind: 'boot', machine: 'cp-1' }, spec)).toMatchObject({ kind: 'hold' });
  });

  it.each([
    ['machines[0].bmc', rackWith(withIso, '')],
    ['machines[0].bmc', rackWith(withIso, bmc.replace(' }', ', through: ipmi }'))],
    ['machines[0].architecture', rackWith('through: virtual-media')],
    ['machines[0].architecture', rackWith('through: virtual-media, assets: { architectures: [amd64, arm64] }')],
    ['machines[0].boot.iso', rackWith('assets: {}', '    boot: { iso: own.iso }\n')],
    ['boot.uki', rackWith(withIso, '    boot: { through: auto }\n')],
  ])('refuses a mistake at %s (%#)', async (path, text) => {
    expect((await refusalOf(text)).places).toMatchObject([{ path }]);
  });
});
