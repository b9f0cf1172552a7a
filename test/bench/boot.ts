import { killAll, schedulingText } from './bench-process.ts';
import { BootBench } from './boot/boot-bench.ts';
import { benchHttp } from './boot/boot-http.ts';
import { benchLeases } from './boot/boot-leases.ts';
import { benchOffers } from './boot/boot-offers.ts';
import { benchPowerOn } from './boot/boot-power-on.ts';
import { benchTftp } from './boot/boot-tftp.ts';
import { benchTftpLoss } from './boot/boot-tftp-loss.ts';

/**
 * Benchmarks the boot server against common alternatives on the same workload. Rounds are interleaved, each yields a
 * ratio, and the median counts. Prints each goal as met or missed. `npm run bench:boot -- 7` runs seven rounds; `npm
 * run bench:boot -- 7 leases http` selects benchmarks.
 */
const benches = {
  tftp: benchTftp,
  loss: benchTftpLoss,
  offers: benchOffers,
  leases: benchLeases,
  http: benchHttp,
  'power-on': benchPowerOn,
};
const [rounds = '3', ...chosen] = process.argv.slice(2);
const bench = await BootBench.open(Number(rounds));
try {
  for (const [name, run] of Object.entries(benches)) {
    if (chosen.length > 0 && !chosen.includes(name)) continue;
    process.stderr.write(`${name} …\n`);
    await run(bench).catch((reason: unknown) => bench.report.addMissing(`${name}: remaining goals`, String(reason)));
  }
  console.log(bench.report.text);
  console.log(
    `Medians of ${rounds} rounds; ${schedulingText} (QEMU is not pinned); flood limits off, all clients use one address.`,
  );
  if (chosen.length > 0) console.log(`Only ${chosen.join(', ')}.`);
} finally {
  await bench.close();
  killAll();
}
