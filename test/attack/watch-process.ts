/** Preloaded into the command under attack. Writes a `ProcessReport` on exit. */
import { readFileSync, writeFileSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { type ProcessReport, reportName } from './process-report.ts';

const delay = monitorEventLoopDelay({ resolution: 5 });
delay.enable();
process.once('exit', () => {
  const report: ProcessReport = {
    lagMillis: delay.percentile(99) / 1e6,
    // Not maxRSS, which starts at the value of the parent process.
    memoryMebibytes: Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]) / 1024,
    cpuSeconds: (process.cpuUsage().user + process.cpuUsage().system) / 1e6,
  };
  writeFileSync(reportName, JSON.stringify(report));
});
