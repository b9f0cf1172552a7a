import { describe, expect, it } from 'vitest';
import { yamlLimits } from '../../talos/index.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { loadFromMemory, refusalOf, smallRack, worker } from './memory-rack.fixture.ts';
import { renderConfigs } from './render-configs.ts';

const specOf = async (...inputs: Parameters<typeof loadFromMemory>) => (await loadFromMemory(...inputs)).spec;
const patched = `${smallRack}patches: { all: [{ file: p.yaml }] }\n`;

describe('spellings', () => {
  it.each([
    ['v1.13.9', '1.13.9', 'v1.13.9'],
    ['10.0.0.11', '10.0.0.11/24', '10.0.0.11'],
    ['10.0.0.0/24', '10.0.0.0/255.255.255.0', '10.0.0.0/24'],
    ['52:54:00:0a:00:01', '5254.000A.0001', '52:54:00:0a:00:01'],
    ['52:54:00:0a:00:01', '52:54:0:a:0:1', '52:54:00:0a:00:01'],
    ['52:54:00:0a:00:01', '005400e10001', '00:54:00:e1:00:01'],
    ['controlplane', 'Control-Plane', 'controlplane'],
    ['serial: S1', 'serial: 00123', 'serial: "00123"'],
    ['serial: S1', 'serial: 1234E5678', 'serial: "1234E5678"'],
    ['serial: S1', 'minSizeGB: 1.92TB', 'minSizeGB: 1920'],
    ['serial: S1', 'minSizeGB: 480GB', 'minSizeGB: 480'],
    ['eno1', 'eno1, nameservers: 10.0.0.53', 'eno1, nameservers: [10.0.0.53]'],
    ['eno1', 'eno1, endpoint: api.example', 'eno1, endpoint: "https://api.example:6443"'],
    ['v1.13.9', 'v1.13.9, installer: "r.example:5000/i:v1.13.9"', 'v1.13.9, installer: "r.example:5000/i"'],
    ['name: cp-1', 'name: cp-1.lab.example', 'name: cp-1\n    domain: lab.example'],
    [
      'name: lab',
      'name: lab\ncluster: { scheduleOnControlPlanes: no }',
      'name: lab\ncluster: { scheduleOnControlPlanes: false }',
    ],
  ])('in place of %j, reads %j as %j', async (old, written, standard) => {
    expect(await specOf(smallRack.replace(old, written))).toEqual(await specOf(smallRack.replace(old, standard)));
  });

  it.each([
    ['v1.34.1', '1.34', mentions('kubernetes.version', 'v1.34.1')],
    ['10.0.0.11', '10.0.0.11/16', mentions('machines[0].address', 'IPv4')],
    ['10.0.0.11', '10.0.0.011', mentions('machines[0].address', 'IPv4')],
    ['serial: S1', 'minSizeGB: 480G', mentions('machines[0].disk.minSizeGB', '480GB')],
    [
      'v1.13.9',
      'v1.13.9, installer: "r.example/i:v1.12.0"',
      mentions('talos.installer', 'talos.version', 'r.example/i'),
    ],
    ['name: lab', 'name: lab\nclasses: { big: { rol: worker } }', mentions('classes.big.rol', 'role, disk')],
    ['name: lab', 'name: lab\nclasses: { Big_One: {} }', mentions('classes.Big_One', 'DNS')],
    ['OCIRepository', 'Bucket', mentions('flux.source.kind', 'OCIRepository, GitRepository')],
    ['S1', '*S1', mentions('rack.yaml:14', '&name')],
    ['name: lab', 'name: lab\nname: other', mentions('rack.yaml:4:1', 'name')],
    ['name: lab', 'name: lab\ncluster: { podSubnet: 10.244.0.0/25 }', mentions('cluster.podSubnet', '/8', '/24')],
    ['name: lab', 'name: lab\ncluster: { serviceSubnet: 10.96.0.0/29 }', mentions('cluster.serviceSubnet', '/28')],
  ])('in place of %j, refuses %j and names the cause', async (old, written, says) => {
    const fault = await refusalOf(smallRack.replace(old, written));
    expect(fault.exitCode).toBe(4);
    expect(fault.message).toMatch(says);
  });
});

describe('anchors', () => {
  it('keep the text of scalars in a patch, however it is reached', async () => {
    const first =
      '    patches:\n      - inline: &whole\n          machine:\n            nodeLabels: &labels { a: 2.50 }\n';
    const second =
      '    patches:\n      - inline: *whole\n      - inline: { machine: { nodeAnnotations: { <<: *labels, b: 007 } } }\n';
    const [config] = renderConfigs(await specOf(smallRack + first + worker + second), 'w-1');
    expect(config?.text).toMatch(/nodeLabels: \{ a: 2\.50 \}\n {2}nodeAnnotations: \{ a: 2\.50, b: 007 \}/);
  });

  it('merge into a machine, whose own keys win', async () => {
    const text = `${smallRack.replace('- name', '- &cp\n    name')}  - { name: w-1, <<: *cp, role: worker, mac: 52:54:00:0a:00:02, address: 10.0.0.12 }\n`;
    expect((await specOf(text)).machines[1]).toMatchObject({ name: 'w-1', role: 'worker', disk: { serial: 'S1' } });
  });
});

describe('encodings', () => {
  it.each([
    ['UTF-8 with a byte order mark and CRLF', Buffer.from(`\ufeff${smallRack.replaceAll('\n', '\r\n')}`)],
    ['carriage returns', Buffer.from(smallRack.replaceAll('\n', '\r'))],
    ['UTF-16LE', Buffer.from(`\ufeff${smallRack}`, 'utf16le')],
    ['UTF-16BE', Buffer.from(`\ufeff${smallRack}`, 'utf16le').swap16()],
  ])('reads %s', async (_, bytes) => {
    expect(await specOf(bytes)).toEqual(await specOf(smallRack));
  });

  it('refuses a Latin-1 patch with its line', async () => {
    const fault = await refusalOf(patched, { 'p.yaml': Buffer.from('machine:\n  env:\n    CITY: Köln\n', 'latin1') });
    expect(fault.places).toMatchObject([{ file: 'p.yaml', line: 3 }]);
  });
});

describe('limits', () => {
  const bomb = Array.from(
    { length: 40 },
    (_, at) => `k${at}: &k${at} [${at === 0 ? 'x' : `*k${at - 1}, *k${at - 1}`}]`,
  ).join('\n');

  it.each([
    ['aliases', bomb, mentions(yamlLimits.aliasedNodes)],
    ['depth', `machine: ${'['.repeat(100_000)}`, mentions(yamlLimits.depth)],
    ['size', '#'.repeat(yamlLimits.bytes + 1), mentions('8 MiB')],
  ])('on %s hold for the rack file and for a patch', async (_, text, says) => {
    for (const fault of [await refusalOf(text), await refusalOf(patched, { 'p.yaml': text })])
      expect(fault).toMatchObject({ exitCode: 4, message: expect.stringMatching(says) as string });
  });
});
