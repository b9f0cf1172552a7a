import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { access, mkdir, readdir, readFile, rename } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);
const cache = resolve('test/peers/.cache');

export interface GoBuild {
  /** The module file to use; there is one per release of the peer. Defaults to go.mod. */
  readonly modfile?: string;
  readonly tags?: string;
  /** The import path of a program that the module file lists as a tool. Defaults to the directory's own program. */
  readonly program?: string;
}

/**
 * Returns the path of the Go program in test/peers/<directory>, and builds it at low priority if its source has
 * changed. Needs Go. The first build fetches modules through the Go proxy and can take minutes; later builds work
 * offline.
 */
export async function buildGo(directory: string, build: GoBuild = {}): Promise<string> {
  const { modfile = 'go.mod', tags = '', program = '.' } = build;
  const source = resolve('test/peers', directory);
  const hash = createHash('sha256').update(modfile).update(tags).update(program);
  // A program from another module depends only on the module file and its checksums.
  const isSource = program === '.' ? /\.(go|mod|sum)$/ : new RegExp(`^${basename(modfile, '.mod')}\\.(mod|sum)$`);
  const names = (await readdir(source)).filter((name) => isSource.test(name)).sort();
  for (const name of names) hash.update(name).update(await readFile(join(source, name)));
  const name = program === '.' ? directory : basename(program.replace(/\/v\d+$/, ''));
  const binary = join(cache, `${name}-${hash.digest('hex').slice(0, 16)}`);
  if (await exists(binary)) return binary;
  await mkdir(cache, { recursive: true });
  const unfinished = `${binary}.${process.pid}`;
  // All programs use the same flags, so shared imports are compiled once. Disabling inlining and debug info halves the
  // build time.
  const quick = ['-trimpath', '-gcflags=all=-l -dwarf=false', '-ldflags=-s -w'];
  const flags = ['-mod=readonly', '-buildvcs=false', ...quick, `-modfile=${modfile}`, '-tags', tags];
  await run('nice', ['-n', '10', 'go', 'build', ...flags, '-o', unfinished, program], {
    cwd: source,
    // The compiler exits before garbage collection pays off; a high GOGC saves a fifth of its time.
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
