import { availableParallelism, loadavg } from 'node:os';

/** How many times slower than usual a process runs on this computer now. It is 1 while a core is idle. */
export const loadFactor = (): number => Math.max(1, (loadavg()[0] ?? 0) / availableParallelism());
