import { beforeAll, describe, expect, it } from 'vitest';
import { demoMachines } from '../../simulator/demo-rack.ts';
import { RunningProgram } from '../firmware/running-program.ts';
import { AttackNetwork } from './attack-network.ts';
import type { InstallReport } from './install-program.ts';

/** On a computer that does much else; on one that does not, an install takes half a minute at most. */
const patienceMillis = 280_000;

/** A machine boots and is installed, while somebody else on its network does what he likes. */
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
    const told = await installing.until('the install', patienceMillis, (printed) => /^\{.*\}$/m.exec(printed)?.[0]);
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
    ['dhcp', 'somebody asks in its name, and for machines and by relays that nobody has'],
    ['leases', 'somebody takes every address of our pool, and gives away the one of the machine in its name'],
    ['downloads', 'thousands of downloads are begun and not read'],
    ['talos', 'others answer as machines in maintenance mode with what takes longest to read'],
  ])('in the face of %s: %s', async (attack) => {
    const beside = await install(attack);
    expect(beside.exitCode, beside.about).toBe(0);
    const times = (key: 'spanMillis' | 'lagMillis' | 'memoryMebibytes') => beside[key] / quiet[key];
    const ratios = { span: times('spanMillis'), lag: times('lagMillis'), memory: times('memoryMebibytes') };
    // A defence that is gone shows as a hundred times as much, or as no install at all.
    const isBounded = ratios.span < 8 && ratios.lag < 20 && ratios.memory < 2;
    expect(isBounded, `times a quiet install: ${JSON.stringify(ratios)}`).toBe(true);
  });
});
