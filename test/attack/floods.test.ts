import { beforeAll, describe, expect, it } from 'vitest';
import { demoMachines } from '../../simulator/demo-rack.ts';
import { RunningProgram } from '../firmware/running-program.ts';
import { AttackNetwork } from './attack-network.ts';
import type { InstallReport } from './install-program.ts';

/** Boots and installs a machine while an attacker floods its network. */
async function install(attack?: string): Promise<InstallReport> {
  const network = await AttackNetwork.open(demoMachines[0]?.mac ?? '');
  const running: RunningProgram[] = [];
  const run = (host: 'rack' | 'stranger', program: string, ...args: readonly string[]) => {
    const [first, ...rest] = network.at(host);
    const started = new RunningProgram(first, [
      ...rest,
      process.execPath,
      `dist/test/attack/${program}-program.js`,
      ...args,
    ]);
    running.push(started);
    return started;
  };
  try {
    if (attack !== undefined) run('stranger', 'stranger', attack);
    const installing = run('rack', 'install', attack === 'leases' ? 'full' : 'proxy', ...network.at('server'));
    const told = await installing.until('the install', (printed) => /^\{.*\}$/m.exec(printed)?.[0]);
    return JSON.parse(told) as InstallReport;
  } finally {
    await Promise.all(running.map((program) => program.stop()));
    await network.close();
  }
}

describe('a machine boots and is installed', () => {
  let quiet: InstallReport;
  beforeAll(async () => {
    quiet = await install();
    expect(quiet.exitCode, quiet.about).toBe(0);
  });

  it.each([
    ['dhcp', 'forged requests in its name, for unknown machines and through unknown relays'],
    ['leases', 'the DHCP pool is exhausted and its lease is released in its name'],
    ['downloads', 'thousands of downloads are started and never read'],
    ['talos', 'fake machines in maintenance mode send responses that are slow to parse'],
  ])('during a flood of %s: %s', async (attack) => {
    const beside = await install(attack);
    expect(beside.exitCode, beside.about).toBe(0);
    const times = (key: 'spanMillis' | 'lagMillis' | 'memoryMebibytes') => beside[key] / quiet[key];
    const ratios = { span: times('spanMillis'), lag: times('lagMillis'), memory: times('memoryMebibytes') };
    // A missing defence shows as a hundredfold increase, or as a failed install.
    const isBounded = ratios.span < 8 && ratios.lag < 20 && ratios.memory < 2;
    expect(isBounded, `ratios to an undisturbed install: ${JSON.stringify(ratios)}`).toBe(true);
  });
});
