import { execa } from 'execa';
import { expect, it } from 'vitest';

const pipeSchemaTo = (reader: string) =>
  execa('bash', ['-o', 'pipefail', '-c', `"$0" bin/rackwright.ts schema | ${reader}`, process.execPath], {
    env: { FORCE_COLOR: undefined },
  });

it('writes all of its output to a pipe whose reader is slow', async () => {
  const { stdout } = await pipeSchemaTo('{ IFS= read -r first; sleep 0.3; echo "$first"; cat; }');
  expect(stdout.length).toBeGreaterThan(64 * 1024);
  expect(JSON.parse(stdout)).toHaveProperty('$schema');
});

it.each(['head -n 1', 'true'])('exits quietly if the reader is %s', async (reader) => {
  expect(await pipeSchemaTo(reader)).toMatchObject({ exitCode: 0, stderr: '' });
});
