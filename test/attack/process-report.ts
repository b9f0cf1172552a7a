/** The resource use of the command under attack. The command writes it on exit, next to the rack file. */
export interface ProcessReport {
  /** The 99th percentile of the event loop delay. */
  readonly lagMillis: number;
  readonly memoryMebibytes: number;
  readonly cpuSeconds: number;
}

export const reportName = 'process.json';
