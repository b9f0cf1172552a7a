import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { badRackFiles, rack, withClass } from './bad-rack-files.fixture.ts';
import { parseRackFile } from './parse-rack-file.ts';

function refusalOf(text: string): Fault {
  try {
    parseRackFile('rack.yaml', text);
  } catch (thrown) {
    if (thrown instanceof Fault) return thrown;
    throw thrown;
  }
  throw new Error('the rack file was accepted');
}

describe('parseRackFile', () => {
  it('parses a rack file and fills in defaults', () => {
    const { spec, place } = parseRackFile('rack.yaml', rack);
    expect(spec.machines.map((machine) => machine.name)).toEqual(['cp-1', 'node-1']);
    expect([spec.boot.through, spec.boot.localDisk]).toEqual(['auto', 'silence']);
    expect(spec.boot.ports).toEqual({ dhcp: 67, proxyDhcp: 4011, tftp: 69, http: 8080 });
    expect(spec.cluster.cni).toBe('none');
    expect(place(['machines', 1, 'disk', 'model'])).toEqual({
      file: 'rack.yaml',
      path: 'machines[1].disk.model',
      line: 27,
      column: 7,
    });
  });

  it.each(badRackFiles)(
    'rejects %s with its location, the allowed values and exit code 4',
    (_what, spoil, expected) => {
      const spoilt = spoil(rack);
      expect(spoilt).not.toBe(rack);
      const fault = refusalOf(spoilt);
      expect(fault.exitCode).toBe(4);
      expect(fault.places[0]).toMatchObject({ file: 'rack.yaml', path: expected.path, line: expected.line });
      const problems = fault.message.slice(fault.message.indexOf('\n')).replaceAll(/rack\.yaml:\S+/g, '');
      for (const value of expected.names) expect(problems).toMatch(mentions(value));
    },
  );

  it('describes these problems as in the golden output', async () => {
    const messages = badRackFiles.map(([what, spoil]) => `# ${what}\n${refusalOf(spoil(rack)).message}\n`);
    await expect(messages.join('\n')).toMatchFileSnapshot('../../test/golden/rack-file-problems.txt');
  });

  it('applies class settings to machines and lets machines override them', () => {
    const ofClass =
      'disk: { serial: C }, role: worker, storage: [{ serial: D }], network: { mtu: 9000, vlan: 7 }, boot: { through: ipxe }';
    const text = withClass(rack, ofClass)
      .replace(/    role: worker\n/, '    class: big\n    network: { mtu: 1500 }\n    boot: { localDisk: exit }\n')
      .replace('      model: PM9A3\n', '      serial: S2\n');
    const { spec } = parseRackFile('rack.yaml', text);
    expect(spec.machines[1]).toMatchObject({
      role: 'worker',
      disk: { serial: 'S2', except: [{ serial: 'D' }] },
      storage: [{ serial: 'D' }],
      network: { mtu: 1500, vlan: 7 },
      boot: { through: 'ipxe', localDisk: 'exit' },
    });
    expect(spec.machines[0]).not.toHaveProperty('network');
  });

  it.each(['v1.11.6', 'v1.12.7', 'v1.13.9', 'v1.14.0', 'v1.14.0-rc.1'])('accepts Talos %s', (version) => {
    expect(parseRackFile('rack.yaml', rack.replace('v1.13.9', version)).spec.talos.version).toBe(version);
  });

  it('reports all problems at once', () => {
    const fault = refusalOf(rack.replace('10.0.0.12', '10.0.0.11').replace('vip: 10.0.0.10', 'vip: 10.9.0.10'));
    expect(fault.places.map((place) => place.path)).toEqual(['network.vip', 'machines[1].address']);
  });
});
