import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { access, mkdir, readdir, readFile, rename } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);
const cache = resolve('test/peers/.cache');

export interface GoBuild {
  /** Which of the module files, one for each release of the peer; go.mod when left out. */
  readonly modfile?: string;
  readonly tags?: string;
  /** Import path of a program of another module that the module file names as a tool; the directory's own when left out. */
  readonly program?: string;
}

/**
 * The path of the Go program in test/peers/<directory>, built when its source changed since the last time. Needs Go;
 * the first build fetches modules through Go's own proxy and may take minutes, later ones work without a network. It
 * leaves the machine to others meanwhile.
 */
export async function buildGo(directory: string, build: GoBuild = {}): Promise<string> {
  const { modfile = 'go.mod', tags = '', program = '.' } = build;
  const source = resolve('test/peers', directory);
  const hash = createHash('sha256').update(modfile).update(tags).update(program);
  // Of another module's program nothing here counts but the versions.
  const isSource = program === '.' ? /\.(go|mod|sum)$/ : new RegExp(`^${basename(modfile, '.mod')}\\.(mod|sum)$`);
  const names = (await readdir(source)).filter((name) => isSource.test(name)).sort();
  for (const name of names) hash.update(name).update(await readFile(join(source, name)));
  const name = program === '.' ? directory : basename(program.replace(/\/v\d+$/, ''));
  const binary = join(cache, `${name}-${hash.digest('hex').slice(0, 16)}`);
  if (await exists(binary)) return binary;
  await mkdir(cache, { recursive: true });
  const unfinished = `${binary}.${process.pid}`;
  // The same for all, so that what two programs import is compiled once. Without inlining and what a debugger wants that takes half the time.
  const quick = ['-trimpath', '-gcflags=all=-l -dwarf=false', '-ldflags=-s -w'];
  const flags = ['-mod=readonly', '-buildvcs=false', ...quick, `-modfile=${modfile}`, '-tags', tags];
  await run('nice', ['-n', '10', 'go', 'build', ...flags, '-o', unfinished, program], {
    cwd: source,
    // A compiler is gone before collecting its garbage pays: a fifth of its time.
    env: { ...process.env, GOTOOLCHAIN: 'local', GOWORK: 'off', CGO_ENABLED: '0', GOGC: '400', GOMEMLIMIT: '3GiB' },
    maxBuffer: 16 * 2 ** 20,
  });
  await rename(unfinished, binary);
  return binary;
}

const exists = (path: string) =>
  access(path).then(
    () => true,
    () => false,
  );
