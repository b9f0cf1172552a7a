import { spawnSync } from 'node:child_process';

/** Finds a Python that has this module: the one on PATH, or the system one that Debian packages install for. */
export const pythonWith = (module: string): string | undefined =>
  ['python3', '/usr/bin/python3'].find((python) => spawnSync(python, ['-c', `import ${module}`]).status === 0);
