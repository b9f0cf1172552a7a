import { execFile } from 'node:child_process';
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const run = promisify(execFile);

/** Scripts that print each shell's completions for the given words. */
const completionScripts = {
  bash: (words: string) => `
    eval "$(rackwright completion bash)"
    COMP_WORDS=(rackwright ${words} ''); COMP_CWORD=$((\${#COMP_WORDS[@]} - 1))
    _rackwright; printf '%s\\n' "\${COMPREPLY[@]}"`,
  zsh: (words: string) => `
    autoload -Uz compinit; compinit -D -u; eval "$(rackwright completion zsh)"
    _describe() { print -l -- "\${(@)\${(P)2}%%:*}" }
    words=(rackwright ${words} ''); CURRENT=$#words; _rackwright`,
  fish: (words: string) => `
    rackwright completion fish | source
    complete -C 'rackwright ${words} ' | cut -f 1`,
} as const;

describe('completion in real shells', () => {
  let folder: string;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'rackwright-shell-'));
    const program = `exec '${process.execPath}' '${resolve('dist/bin/rackwright.js')}' "$@"`;
    await writeFile(join(folder, 'rackwright'), `#!/bin/sh\n${program}\n`);
    await chmod(join(folder, 'rackwright'), 0o755);
    await writeFile(join(folder, 'rack.yaml'), 'machines:\n  - { name: cp-1 }\n  - { name: worker-1 }\n');
  });
  afterAll(() => rm(folder, { recursive: true, force: true }));

  it.each(['bash', 'zsh', 'fish'] as const)('offers commands and machines in %s', async (shell) => {
    const env = { PATH: `${folder}:${process.env['PATH'] ?? ''}`, HOME: folder, TERM: 'dumb' };
    const offered = async (words: string) => {
      const { stdout } = await run(shell, ['-c', completionScripts[shell](words)], { cwd: folder, env });
      return stdout.trim().split('\n');
    };
    expect(await offered('journal')).toEqual(expect.arrayContaining(['verify', 'show', 'compact']));
    expect(await offered('reset')).toEqual(expect.arrayContaining(['cp-1', 'worker-1']));
  });
});
