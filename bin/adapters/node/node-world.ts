import { constants } from 'node:fs';
import { open, readdir, readFile } from 'node:fs/promises';
import { execa } from 'execa';
import type { NodeHost } from '../../../node-agent/node-host.ts';
import { readSystemInfo } from '../host/read-system-info.ts';
import { errorCodeOf } from '../system-error.ts';

/** Forces English output, and makes LVM create its device nodes itself, because udev may not be running. */
const env = { LC_ALL: 'C', DM_DISABLE_UDEV: '1', LVM_SUPPRESS_FD_WARNINGS: '1' };

/** Access to the node that this process runs on, as root. */
export const thisNode: NodeHost = {
  async run(program, args, within) {
    const options = { reject: false, timeout: within, killSignal: 'SIGKILL', stdin: 'ignore', env } as const;
    const { exitCode, stdout, stderr, shortMessage = '' } = await execa(program, args, options);
    return { exitCode, output: stdout, errors: exitCode === undefined ? shortMessage : stderr };
  },

  readText: (path) => readFile(path, 'utf8').catch((): undefined => undefined),

  readSystemInfo,

  async findProcess(word) {
    const ids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name) && name !== String(process.pid));
    for (const id of ids) if ((await thisNode.readText(`/proc/${id}/cmdline`))?.includes(word)) return Number(id);
    return undefined;
  },

  async isInUse(path) {
    try {
      const device = await open(path, constants.O_RDONLY | constants.O_EXCL);
      await device.close();
      return false;
    } catch (thrown) {
      return errorCodeOf(thrown) === 'EBUSY';
    }
  },
};
