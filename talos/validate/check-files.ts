import { posix } from 'node:path';
import type { ConfigReader } from './config-reader.ts';

/** Besides /var, Talos creates only static pod manifests and this containerd fragment (`WriteUserFiles`). */
const mayCreate = (path: string): boolean =>
  /^\/*var\//.test(path) ||
  posix.dirname(path) === '/etc/kubernetes/manifests' ||
  path === '/etc/cri/conf.d/20-customization.part';

/** Finds entries of `machine.files` that pass Talos' validation and then fail its boot. */
export function checkFiles(main: ConfigReader): void {
  for (const { path } of main.below('machine.files')) {
    const [op, file] = [main.text(`${path}.op`), main.text(`${path}.path`)];
    if (!['create', 'overwrite', 'append'].includes(op))
      main.refuse(`${path}.op`, 'must be create, overwrite or append');
    else if (!file.startsWith('/')) main.refuse(`${path}.path`, 'must be an absolute path');
    else if (op === 'create' && !mayCreate(posix.normalize(file)))
      main.refuse(
        `${path}.path`,
        'cannot be created, so the machine would not boot; allowed: under /var or /etc/kubernetes/manifests, /etc/cri/conf.d/20-customization.part, or op: overwrite for an existing file',
      );
  }
}
