import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { exampleDisk } from '../testing/example-request.ts';
import { validateConfig } from './validate-config.ts';

const config = (install: string, more = '') => `version: v1alpha1
machine:
  type: worker
  token: canary-token
  ca: {crt: LS0t, key: ""}
  install: ${install}
cluster:
  controlPlane:
    endpoint: https://10.0.0.10:6443
${more}`;

const machine: TalosObservation = {
  address: '10.0.0.11',
  mode: 'maintenance',
  stage: 'maintenance',
  isReady: true,
  unmetConditions: [],
  version: 'v1.12.7',
  bootMark: '',
  links: [{ name: 'enp1s0', mac: parseMac('52:54:00:00:00:01')!, isUp: true, isPhysical: true }],
  addresses: [],
  disks: [exampleDisk, { ...exampleDisk, name: 'sda', path: '/dev/sda', serial: 'B', wwid: 'x', transport: 'sata' }],
};
const good = config('{disk: /dev/sda}');
const validate = (text: string, options = {}) => validateConfig(text, { minor: 'v1.12', ...options });

describe('validateConfig', () => {
  it('accepts a valid config', () => {
    expect(validate(good)).toEqual([]);
    expect(validate(good, { machine })).toEqual([]);
  });

  it('collects every problem with its document, path and line', () => {
    const text = `${good.replace('worker', 'queen').replace('https://10', 'https://10:x')}---
apiVersion: v1alpha1
kind: HostnameConfig
auto: stable
hostname: a
extra: 1
`;
    expect(validate(text)).toMatchObject([
      { document: 'HostnameConfig', path: 'extra', line: 15 },
      { document: 'main', path: 'machine.type', line: 3 },
      { document: 'main', path: 'cluster.controlPlane.endpoint', line: 9 },
      { document: 'HostnameConfig', path: 'hostname', line: 14 },
    ]);
  });

  it('reports a missing field at the line of its parent', () => {
    expect(
      validate(good.replace('    endpoint: https://10.0.0.10:6443\n', '    localAPIServerPort: 6443\n')),
    ).toMatchObject([{ path: 'cluster.controlPlane.endpoint', line: 8 }]);
  });

  it('reports a contract that is newer than the running version', () => {
    const [problem] = validateConfig(good, { minor: 'v1.13', machine });
    expect(problem?.message).toMatch(mentions('v1.13', 'v1.12.7'));
    expect(validateConfig(good, { minor: 'v1.11', machine })).toEqual([]);
  });

  it.each([
    ['{disk: /dev/sdb}', 'machine.install.disk', 'nvme0n1, sda'],
    ['{diskSelector: {serial: "S4*"}}', undefined, ''],
    ['{diskSelector: {serial: C}}', 'machine.install.diskSelector', 'nvme0n1, sda'],
    ['{diskSelector: {type: ssd}}', 'machine.install.diskSelector', '(nvme0n1, sda)'],
    ['{diskSelector: {type: nvme}}', undefined, ''],
    ['{diskSelector: {size: ">= 1TB"}}', 'machine.install.diskSelector', 'nvme0n1, sda'],
    ['{diskSelector: {size: ">= 400 GiB", type: nvme}}', undefined, ''],
    ['{disk: /dev/disk/by-id/x}', undefined, ''],
  ])('checks the install disk %s against the machine', (install, path, message) => {
    const problems = validate(config(install), { machine });
    expect(problems.map((problem) => problem.path)).toEqual(path === undefined ? [] : [path]);
    expect(problems[0]?.message ?? '').toContain(message);
  });

  it('checks links against the machine, except aliases and links that the config creates', () => {
    const link = (name: string) => `---\napiVersion: v1alpha1\nkind: LinkConfig\nname: ${name}\nup: true\n`;
    expect(validate(config('{disk: /dev/sda}', link('enp9s0')), { machine })).toMatchObject([
      {
        document: 'LinkConfig enp9s0',
        path: 'name',
        message: mentioning('enp9s0', 'enp1s0'),
      },
    ]);
    expect(validate(config('{disk: /dev/sda}', `${link('enp1s0')}${link('uplink')}`), { machine })).toEqual([]);
  });

  it('checks link references in every kind, and accepts alternative names', () => {
    const named = { ...machine, links: machine.links.map((link) => ({ ...link, altNames: ['enx525400000001'] })) };
    const document = (kind: string, fields: string) => `---\napiVersion: v1alpha1\nkind: ${kind}\n${fields}\n`;
    const bond = (port: string) =>
      document('BondConfig', `name: bond0\nup: true\nbondMode: active-backup\nlinks: [enp1s0, ${port}]`);
    const problems = (more: string) =>
      validate(config('{disk: /dev/sda}', more), { machine: named }).map(({ path, message }) => [path, message]);
    const absent = (name: string) => mentioning(name, 'enp1s0');
    expect(problems(bond('enp9s0'))).toEqual([['links[1]', absent('enp9s0')]]);
    expect(problems(bond('enx525400000001'))).toEqual([]);
    expect(problems(document('VLANConfig', 'name: enp9s0.7\nvlanID: 7\nparent: enp9s0'))).toEqual([
      ['parent', absent('enp9s0')],
    ]);
    const alias = document('LinkAliasConfig', 'name: eth%d\nselector: {match: link.type == 1}');
    expect(problems(`${alias}${document('DHCPv4Config', 'name: eth0')}`)).toEqual([]);
    expect(problems(document('DHCPv4Config', 'name: eth0'))).toEqual([['name', absent('eth0')]]);
  });

  it('checks the install disk of a Talos 1.14 config against the machine', () => {
    const problems = (match: string, needsInstall = true) => {
      const fields = `installer: {}\nprovisioning: {diskSelector: {match: ${JSON.stringify(match)}}}\n`;
      const text = `${good.replace(/ {2}install.*\n/, '')}---\napiVersion: v1alpha1\nkind: UnattendedInstallConfig\n${fields}`;
      const on = { ...machine, version: 'v1.14.0' };
      return validateConfig(text, { minor: 'v1.14', machine: on, needsInstall }).map(({ message }) => message);
    };
    expect(problems('disk.transport != "" && disk.serial == "B" && disk.wwid == "x"')).toEqual([]);
    expect(problems('disk.transport != "" && disk.serial == "C"')).toEqual([mentioning('nvme0n1, sda')]);
    expect(problems('disk.transport != ""')).toEqual([mentioning('nvme0n1, sda', 'Talos')]);
    expect(problems('disk.transport != "" && disk.serial == "C"', false)).toEqual([]);
    expect(problems('disk.size > 100u * GB')).toEqual([]);
  });

  it('does not require an install section for an installed machine', () => {
    const text = good.replace(/ {2}install.*\n/, '');
    expect(validate(text)).toMatchObject([{ path: 'machine.install' }]);
    expect(validate(text, { needsInstall: false })).toEqual([]);
    expect(validateConfig(text, { minor: 'v1.14' })).toEqual([]);
  });

  it('rejects an unknown kind and a known one that is too new', () => {
    const document = (kind: string) => `---\napiVersion: v1alpha1\nkind: ${kind}\n`;
    expect(validate(`${good}${document('FutureConfig')}x: 1\n`)).toMatchObject([{ path: 'kind' }]);
    expect(validate(`${good}${document('EnvironmentConfig')}`)[0]?.message).toMatch(
      mentions('EnvironmentConfig', 'v1.13', 'v1.12'),
    );
  });

  it.each([
    ['oidc-issuer-url', /KubeAuthenticationConfig/],
    ['anonymous-auth', /KubeAuthenticationConfig/],
    ['authorization-webhook-version', /KubeAuthorizerConfig/],
    ['oidc-signing-algs', /RFC 7518/],
  ])('rejects the API server argument %s and names the document to use instead', (name, message) => {
    const text = `apiVersion: v1alpha1\nkind: KubeAPIServerConfig\nimage: i\nextraArgs:\n  v: "2"\n  ${name}: canary-x\n`;
    const problems = validateConfig(text, { minor: 'v1.14' }).filter(({ document }) => document !== 'main');
    expect(problems).toMatchObject([{ path: `extraArgs.${name}`, message: expect.stringMatching(message) as string }]);
  });

  describe('etcd documents of Talos 1.15', () => {
    const main = (role: string, cluster = '') =>
      `machine: {type: ${role}, ca: {crt: LS0t, key: ${role === 'worker' ? '""' : 'LS0t'}}}\ncluster: {token: t${cluster}}\n`;
    const authority = '---\napiVersion: v1alpha1\nkind: EtcdCAConfig\nissuingCA: {cert: c, key: k}\n';
    const member = '---\napiVersion: v1alpha1\nkind: EtcdMemberConfig\n';
    const evaluate = (text: string) =>
      validateConfig(text, { minor: 'v1.15' }).map(({ document, message }) => `${document}: ${message}`);

    it('accepts a control plane with both documents, or with the legacy section', () => {
      expect(evaluate(`${main('controlplane')}${authority}${member}`)).toEqual([]);
      expect(evaluate(main('controlplane', ', etcd: {ca: {crt: LS0t, key: LS0t}}'))).toEqual([]);
    });

    it('rejects them with the legacy section, on workers, and a member without a CA', () => {
      const both = evaluate(`${main('controlplane', ', etcd: {ca: {crt: LS0t, key: LS0t}}')}${authority}${member}`);
      expect(both).toEqual([
        expect.stringMatching(/^EtcdCAConfig: .*cluster\.etcd/),
        expect.stringMatching(/^EtcdMemberConfig: .*cluster\.etcd/),
      ]);
      expect(evaluate(`${main('worker')}${authority}${member}`)).toEqual([
        mentioning('EtcdCAConfig:'),
        mentioning('EtcdMemberConfig:'),
      ]);
      expect(evaluate(`${main('controlplane')}${member}`)).toEqual([mentioning('EtcdMemberConfig:', 'EtcdCAConfig')]);
    });

    it('rejects both for an older Talos version', () => {
      const older = validateConfig(`${main('controlplane')}${authority}`, { minor: 'v1.14' });
      expect(older).toMatchObject([{ message: mentioning('EtcdCAConfig', 'v1.15', 'v1.14') }]);
    });
  });

  it('never throws or quotes a secret for arbitrary text', () => {
    fc.assert(
      fc.property(fc.string(), fc.nat(good.length), (text, at) => {
        const problems = validate(`${good.slice(0, at)}${text}${good.slice(at)}`, { machine });
        expect(JSON.stringify(problems)).not.toContain('canary-token');
      }),
    );
  });
});
