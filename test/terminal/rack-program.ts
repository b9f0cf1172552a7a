/**
 * Runs a small rack on loopback addresses: one empty machine, and one whose only disk holds another OS. As in a real
 * rack, the firmware finds the boot server at the well-known ports of the provisioning network.
 */
import { demoScenario } from '../../simulator/demo-rack.ts';
import { startRack } from '../../simulator/sim-rack.ts';

const [address = '', speed = '1', disks = '1'] = process.argv.slice(2);
const scenario = demoScenario({
  bootServer: { address, dhcpPort: 67, proxyDhcpPort: 4011, tftpPort: 69 },
  speed: Number(speed),
});
const rack = await startRack({
  ...scenario,
  // A subnet of realistic size.
  lan: { ...scenario.lan, prefixLength: 22 },
  machines: scenario.machines
    .filter(({ name }) => name === 'cp-1' || name === 'node-3')
    .map((machine) => ({ ...machine, disks: machine.disks.slice(0, Number(disks)) })),
});
rack.powerOn();
console.log('the rack is on');
process.once('SIGTERM', () => void rack.close().then(() => process.exit(0)));
