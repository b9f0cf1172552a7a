import { describe, expect, it } from 'vitest';
import { changeEffectOf } from './change-effect.ts';

const main = (path: string, more: object = { before: 'a', after: 'b' }) => ({ document: 'main', path, ...more });

describe('changeEffectOf', () => {
  it.each([
    [main('machine.sysctls.vm.swappiness'), 'apply'],
    [main('machine.time.servers[0]'), 'apply'],
    [{ document: 'LinkConfig eth0', path: 'mtu', before: '1500', after: '9000' }, 'apply'],
    [main('cluster.etcd.extraArgs.quota-backend-bytes'), 'reboot'],
    [main('machine.kernel.modules[0].name', { after: 'drbd' }), 'apply'],
    [main('machine.kernel.modules[0].parameters[0]'), 'reboot'],
    [main('machine.kernel.modules[0].name', { before: 'drbd' }), 'reboot'],
    [main('machine.env.A'), 'reboot'],
    [main('machine.files[0].content', { after: 'a' }), 'reboot'],
    [main('machine.install.extraKernelArgs[0]', { after: 'quiet' }), 'install'],
    [main('machine.install.extraKernelArgs[0]', { before: 'quiet' }), 'apply'],
    [{ document: 'Layer2VIPConfig 10.0.0.9', path: 'link', before: 'eth0', after: 'eth0.77' }, 'apply'],
    [{ document: 'Layer2VIPConfig 10.0.0.9', path: 'link', before: 'eth0' }, 'install'],
    [main('machine.type'), 'install'],
    [main('cluster.etcd.ca.crt'), 'install'],
    [main('cluster.network.podSubnets[0]'), 'install'],
    [{ document: 'HostnameConfig', path: 'hostname', before: 'a', after: 'b' }, 'install'],
    [{ document: 'Layer2VIPConfig 10.0.0.9', path: 'name', before: '10.0.0.9' }, 'install'],
  ] as const)('%o requires %s', (change, takes) => {
    expect(changeEffectOf(change).takes).toBe(takes);
  });
});
