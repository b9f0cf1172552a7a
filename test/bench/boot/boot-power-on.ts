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
    for (const way of ['recommended', 'full', 'http'] as const) timesOf[way].push(await powerOn.ours(way));
    peer.push(await powerOn.peer());
  }
  const ratiosOf = (way: BootMethod) => timesOf[way].map((time, round) => time / (peer[round] ?? Number.NaN));
  const remarkOf = (way: BootMethod) =>
    `${describeMethod(way)}: ${inSeconds(timesOf[way])}; dnsmasq with iPXE ${inSeconds(peer)}`;
  const remark = `${remarkOf('recommended')}; QEMU is not pinned, and iPXE's fixed 16 s wait weighs less on a loaded host`;
  report.addRatio(goal, ratiosOf('recommended'), { atMost: 0.65 }, remark);
  for (const way of ['full', 'http'] as const) report.addShown(shown, ratiosOf(way), remarkOf(way));
}

const inSeconds = (times: readonly number[]) => `${times.map((time) => time.toFixed(1)).join(', ')} s`;
