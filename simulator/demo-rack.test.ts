import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Disk } from '../core/machines/machine.ts';
import { rackSpecSchema } from '../core/rack-spec/check-rack-spec.ts';
import { recordedDisks } from '../test/recorded/recorded-disks.ts';
import { demoMachines, demoScenario } from './demo-rack.ts';
import { renderDemoRackFile } from './render-demo-rack-file.ts';

const ports = { dhcp: 10_067, proxyDhcp: 14_011, tftp: 10_069, http: 18_080 };
const bootServer = { address: '127.0.0.1', dhcpPort: 10_067, proxyDhcpPort: 14_011, tftpPort: 10_069 };

describe('the demo rack', () => {
  const spec = rackSpecSchema.parse(
    parse(renderDemoRackFile({ ukiPath: 'uki.efi', fluxManifestPath: 'install.yaml', ports })),
  );
  const scenario = demoScenario({ bootServer });

  it('has a valid rack file', () => {
    expect(spec.machines.map((machine) => machine.name)).toEqual([
      'cp-1',
      'cp-2',
      'cp-3',
      'node-1',
      'node-2',
      'node-3',
    ]);
  });

  it('contains every machine of the rack file and one unknown machine', () => {
    const known = scenario.machines.filter(({ mac, uuid }) =>
      spec.machines.some((machine) => machine.mac === mac || machine.uuid === uuid),
    );
    expect(known.map(({ name }) => name)).toEqual(demoMachines.map(({ name }) => name));
    expect(scenario.machines.map(({ name }) => name)).toContain('stranger');
  });

  it('has disks that report no more detail than recorded real disks', () => {
    const shapeOf = ({
      transport = '',
      serial,
      wwid,
      model = '',
    }: Pick<Disk, 'transport' | 'serial' | 'wwid' | 'model'>) =>
      [transport, serial !== undefined, wwid !== undefined, transport === 'nvme' || model.length <= 16].join(' ');
    const recorded = new Set(recordedDisks.map(shapeOf));
    const shown = new Set(scenario.machines.flatMap(({ disks }) => disks.map(shapeOf)));
    expect([...shown].filter((shape) => !recorded.has(shape))).toEqual([]);
    expect([...shown].filter((shape) => / false /.test(shape))).toHaveLength(2);
  });

  it('uses no address, MAC, UUID, serial or WWID twice', () => {
    for (const values of [
      [...scenario.machines.map((machine) => machine.leasedAddress), ...spec.machines.map((one) => one.address)],
      scenario.machines.map((machine) => machine.mac),
      scenario.machines.map((machine) => machine.uuid),
      scenario.machines.flatMap((machine) => machine.disks.flatMap((disk) => disk.serial ?? [])),
      scenario.machines.flatMap((machine) => machine.disks.map((disk) => disk.wwid)),
    ]) {
      expect(new Set(values).size).toBe(values.length);
    }
  });

  it('covers both boot transports and has a disk with existing data', () => {
    expect(new Set(scenario.machines.map((machine) => machine.firmware.transport))).toEqual(new Set(['http', 'tftp']));
    const target = demoMachines.find((machine) => machine.name === 'node-3')!.disks[0]!;
    expect(target.signatures.map((one) => one.name)).toContain('ext4');
  });
});
