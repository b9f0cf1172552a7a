import type { StatusLine } from '../../../core/status-line.ts';
import type { TestRack } from './start-test-rack.ts';

/** The kind of each line of `rackwright status`. */
export async function statusKinds(testRack: TestRack): Promise<readonly string[]> {
  const { out } = await testRack.run(['status', '-o', 'json'], { isPlain: true });
  return (JSON.parse(out) as { items: StatusLine[] }).items.map(({ kind }) => kind);
}
