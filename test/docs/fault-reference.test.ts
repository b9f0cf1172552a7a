import { expect, it } from 'vitest';
import { readSource } from '../compatibility/open-source.ts';
import { readFaultDefinitions } from './read-fault-definitions.ts';
import { renderFaultReference } from './render-fault-reference.ts';

it('docs/faults.md matches the fault definitions', async () => {
  const faults = readSource(process.cwd(), ({ modules }) => modules.flatMap(readFaultDefinitions));
  const isComplete = ({ kind, exitCode, title, remedy }: (typeof faults)[number]) =>
    /^(operator|environment|bug)$/.test(kind) && /^\d+$/.test(exitCode) && title !== '' && remedy !== '';
  expect(faults.filter((fault) => !isComplete(fault))).toEqual([]);
  await expect(renderFaultReference(faults)).toMatchFileSnapshot('../../docs/faults.md');
});
