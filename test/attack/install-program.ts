/**
 * The output of `install-program proxy|full LAUNCHER…`, which runs in the rack's network namespace and boots and
 * installs one simulated machine. With `full` there is no other DHCP server.
 */
import { resolve } from 'node:path';
import { demoMachines } from '../../simulator/demo-rack.ts';
import { resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import { describeRun } from '../sim/harness/expect-exit.ts';
import { startTestRack } from '../sim/harness/start-test-rack.ts';
import { attackLayout } from './attack-network.ts';
import { type ProcessReport, reportName } from './process-report.ts';

export interface InstallReport extends ProcessReport {
  readonly exitCode: number | null;
  readonly spanMillis: number;
  /** A description of how the run ended. */
  readonly about: string;
}

const { number } = attackLayout;
const [dhcp, ...launch] = process.argv.slice(2);
const size = { controlPlanes: 1, workers: 0 };
const onWire = (text: string) => text.replaceAll(`127.${number}.`, '10.77.');

const testRack = await startTestRack({
  number,
  speed: 20,
  launch: [...launch, process.execPath, '--import', resolve('dist/test/attack/watch-process.js')],
  change: (scenario) => {
    const { machines, lan, bootServer, ...rest } = resizeScenario(scenario, size);
    return {
      ...rest,
      machines: machines
        .filter(({ name }) => name !== 'stranger')
        .map((machine) => ({ ...machine, leasedAddress: onWire(machine.leasedAddress) })),
      lan: {
        dhcpServer: onWire(lan.dhcpServer),
        prefixLength: 22,
        ...(dhcp === 'full' ? { givesAddresses: false } : {}),
      },
      bootServer: { ...bootServer, address: attackLayout.server },
    };
  },
  changeFile: (text) =>
    onWire(resizeRackFile(text, size))
      .replace('interface: lo', 'interface: eth1')
      .replace('subnet: 127.0.0.0/8', `subnet: ${attackLayout.subnet}`)
      .replace('boot:\n', dhcp === 'full' ? 'boot:\n  dhcp: full\n  pool: 10.77.2.100-10.77.2.149\n' : 'boot:\n')
      .replace(/( *)uuid: .*/, `$&\n$1mac: ${demoMachines[0]?.mac}`),
});
let report: InstallReport;
try {
  const startedAt = testRack.clock.monotonic();
  // Every address in the rack's range answers, including the unassigned VIP.
  const run = await testRack.up(['--yes', '--confirm', 'demo', '--override', 'vip=the rack is simulated']);
  const spanMillis = testRack.clock.monotonic() - startedAt;
  const measured = JSON.parse((await testRack.file(reportName)).text) as ProcessReport;
  report = { ...measured, exitCode: run.exitCode, spanMillis, about: describeRun(run) };
} finally {
  await testRack.close();
}
// Printed last: the reader kills this program, which would otherwise leave the temporary folder behind.
console.log(JSON.stringify(report));
