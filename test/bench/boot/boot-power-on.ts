import { type BootMethod, describeMethod, missingPrerequisites, preparePowerOn } from '../power-on.ts';
import { type BootBench, bootServer } from './boot-bench.ts';

const goal = 'power-on to kernel under OVMF <= 0.65 of dnsmasq with ipxe.efi, time';
const shown = 'power-on to kernel under OVMF with another Rackwright boot method';
/** Each round takes about 90 s of emulation. */
const mostRounds = 3;

/** Measures the time from power-on to the first kernel line in QEMU. */
export async function benchPowerOn({ report, rounds, directory }: BootBench): Promise<void> {
  const lacking = missingPrerequisites();
  if (lacking !== undefined) {
    report.addMissing(goal, lacking);
    return;
  }
  const powerOn = await preparePowerOn(directory, bootServer);
  const timesOf: Record<BootMethod, number[]> = { recommended: [], full: [], http: [] };
  const peer: number[] = [];
  for (let round = 0; round < Math.min(rounds, mostRounds); round += 1) {
    for (const method of ['recommended', 'full', 'http'] as const) timesOf[method].push(await powerOn.ours(method));
    peer.push(await powerOn.peer());
  }
  const ratiosOf = (method: BootMethod) => timesOf[method].map((time, round) => time / (peer[round] ?? Number.NaN));
  const remarkOf = (method: BootMethod) =>
    `${describeMethod(method)}: ${inSeconds(timesOf[method])}; dnsmasq with iPXE ${inSeconds(peer)}`;
  const remark = `${remarkOf('recommended')}; QEMU is not pinned, and iPXE's fixed 16 s wait weighs less on a loaded host`;
  report.addRatio(goal, ratiosOf('recommended'), { atMost: 0.65 }, remark);
  for (const method of ['full', 'http'] as const) report.addShown(shown, ratiosOf(method), remarkOf(method));
}

const inSeconds = (times: readonly number[]) => `${times.map((time) => time.toFixed(1)).join(', ')} s`;
