import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { maintenanceIdentity } from '../../../simulator/sim-pki.ts';
import { bmcLogin, startIpmiSim, startSushy } from '../../interop/bmc/start-bmcs.ts';
import { makeUki } from '../make-uki.ts';
import { serverAddress } from '../provisioning-network.ts';
import { firstOf, mac, net, openBmcLab, uuid } from './open-bmc-lab.ts';

const commandLine = 'console=ttyS0 quiet panic=1 no_timer_check talos.platform=metal';
const machine = [
  `-machine q35 -cpu max -m 512 -uuid ${uuid} -bios /usr/share/ovmf/OVMF.fd -device virtio-rng-pci`,
  '-fw_cfg name=opt/org.tianocore/IPv4PXESupport,string=n -fw_cfg name=opt/org.tianocore/IPv6PXESupport,string=n',
  `-netdev tap,id=n0,ifname=tap0,script=no,downscript=no -device virtio-net-pci,netdev=n0,mac=${mac},bootindex=1,romfile=`,
].join(' ');

/** The guest prints the console output of Talos v1.13.9 and forwards its API port to the simulated node. */
const playTalos = (fingerprint: string) => `
/bin/busybox nc -ll -p 50000 -e /bin/busybox nc ${serverAddress} 5000 &
while /bin/busybox sleep 1; do
  echo '[   90.808588] [talos] server certificate issued {"component": "controller-runtime", "controller": "runtime.MaintenanceServiceInformController", "fingerprint": "${fingerprint}"}'
done
`;

async function fence({ rackwright }: Awaited<ReturnType<typeof openBmcLab>>): Promise<void> {
  const off = rackwright('power', 'off', 'cp-1', '--yes');
  const end = await firstOf(off, 'power off ends', (event) => (event.type === 'run.finished' ? event : undefined));
  expect(end).toMatchObject({ exitCode: 0 });
}

describe('up with a third-party BMC', () => {
  it('ipmi_sim: powers on, network-boots, verifies by console and fences a machine with a simulated Talos API', async () => {
    const hall = await openBmcLab({ through: 'ipmi', port: 623 });
    const { folder, network } = hall;
    const talos = network.start(process.execPath, [
      join(import.meta.dirname, 'talos-program.ts'),
      `${net}`,
      serverAddress,
      '5000',
    ]);
    const fingerprint = await talos.until('Talos is up', (said) => /fingerprint (\S+)\n/.exec(said)?.[1]);
    await makeUki(folder, 'amd64', commandLine, { service: playTalos(fingerprint) });
    const board = await startIpmiSim(folder, { port: 623, serialPort: 7000, machine }, hall.startBoard);
    onTestFinished(() => board.close());

    const up = hall.rackwright('up', '--yes');
    const shown = network.start('tail', ['-f', join(folder, 'console')]);
    const [known] = await Promise.all([
      firstOf(up, 'the install is planned', (event) =>
        event.type === 'plan.proposed' ? event.plan.machines[0]?.known : undefined,
      ),
      shown
        .until('the console names the certificate', (text) => text.includes(fingerprint) || undefined)
        .then(() => talos.type('\n')),
    ]);
    await up.stop();
    expect(known).toMatchObject({ kind: 'proven' });
    expect(await readFile(join(folder, 'boot'), 'utf8')).toBe('pxe\n');

    const pid = Number(await readFile(join(folder, 'pid'), 'utf8'));
    const running = () => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');
    expect(await running()).toContain('qemu');
    await fence(hall);
    expect(await running()).toBe('');
  });

  it('sushy-tools: sets network boot, powers on and fences the machine', async () => {
    const identity = await maintenanceIdentity(['127.0.0.1'], nodeClock);
    const hall = await openBmcLab({ port: 443, certificate: new X509Certificate(identity.cert).fingerprint256 });
    await makeUki(hall.folder, 'amd64', commandLine);
    await startSushy(hall.folder, { port: 443, identity, uuids: [uuid] }, hall.startBoard);
    const curlArgs = ['-sk', '-w', 'END', '-u', `${bmcLogin.user}:${bmcLogin.password}`];
    const system = () =>
      hall.network
        .start('curl', [...curlArgs, `https://127.0.0.1/redfish/v1/Systems/${uuid}`])
        .until('sushy answers', (text) =>
          text.endsWith('END') ? (JSON.parse(text.slice(0, -3)) as unknown) : undefined,
        );

    const up = hall.rackwright('up', '--yes');
    await firstOf(
      up,
      'it is on',
      (event) => (event.type === 'step.done' && event.step === 'switch-on/cp-1') || undefined,
    );
    await up.stop();
    expect(await system()).toMatchObject({ PowerState: 'On', Boot: { BootSourceOverrideTarget: 'Pxe' } });
    await fence(hall);
    expect(await system()).toMatchObject({ PowerState: 'Off' });
  });
});
