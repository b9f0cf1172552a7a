// npm runs this before it packs a checkout or installs a git URL. It is JavaScript, because the Node may be version 20.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';

const { env } = process;
/** Output goes to stderr, because `npm pack` prints the tarball's name on stdout. */
const run = (program, args) => execFileSync(program, args, { stdio: ['ignore', 2, 2] });
const bundledNode = `node-${process.platform}-${process.arch}`;

const target = misplacedGlobalLink();
if (target !== undefined) {
  unlinkSync(target);
  mkdirSync(target);
}

if (!existsSync('node_modules/rolldown/package.json')) {
  const local = ['--global=false', '--location=project', `--prefix=${process.cwd()}`, '--dry-run=false'];
  run(process.execPath, [env.npm_execpath, 'ci', '--ignore-scripts', '--include=dev', '--include=optional', ...local]);
}

const node = join('node_modules', bundledNode, 'bin', 'node');
run(existsSync(node) ? node : process.execPath, ['packaging/build-npm-files.ts']);

// The link displaced the optional dependencies that npm was unpacking.
if (target !== undefined) {
  for (const path of [bundledNode, 'koffi', '@koromix'].map((name) => join('node_modules', name)))
    if (existsSync(path)) cpSync(path, join(target, path), { recursive: true });
}

/**
 * For `npm install -g GIT-URL`, npm passes -g on to the install that prepares its temporary clone. That links the clone
 * into the global folder, where it dangles once the clone is deleted. Returns the path of such a link.
 */
function misplacedGlobalLink() {
  if (env._PACOTE_NO_PREPARE_ === undefined || env.npm_config_global_prefix === undefined) return undefined;
  const path = join(env.npm_config_global_prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules/rackwright');
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true && existsSync(path);
  return isLink && realpathSync(path) === realpathSync('.') ? path : undefined;
}
