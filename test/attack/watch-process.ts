/** Preloaded into the command under attack. Writes a `ProcessReport` on exit. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createHistogram } from 'node:perf_hooks';
import { type ProcessReport, reportName } from './process-report.ts';

const tickMillis = 5;
// The event loop delay in CPU time, which other work on the computer does not stretch.
const delay = createHistogram();
let before = process.threadCpuUsage();
setInterval(() => {
  const { user, system } = process.threadCpuUsage(before);
  before = process.threadCpuUsage();
  delay.record(tickMillis * 1000 + user + system);
}, tickMillis).unref();
process.once('exit', () => {
  const report: ProcessReport = {
    lagMillis: delay.percentile(99) / 1000,
    // Not maxRSS, which starts at the value of the parent process.
    memoryMebibytes: Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]) / 1024,
    cpuSeconds: (process.cpuUsage().user + process.cpuUsage().system) / 1e6,
  };
  writeFileSync(reportName, JSON.stringify(report));
});
