import { describe, expect, it } from 'vitest';
import { defineFault } from '../../core/fault.ts';
import { queryAny } from './query-any.ts';

const unreachable = defineFault<{ name: string }>('test/ask-any-silent', {
  kind: 'environment',
  title: ({ name }) => `${name} does not answer`,
  state: () => '',
  remedy: () => '',
});
const query = async (name: string) => {
  if (name.startsWith('dead')) throw unreachable({ name });
  return name;
};

describe('queryAny', () => {
  it('returns the first response even if some machines are down', async () => {
    expect(await queryAny(['dead-1', 'cp-2', 'dead-3'], query)).toBe('cp-2');
  });

  it('throws an environment fault, not a bug, if no machine responds or the list is empty', async () => {
    await expect(queryAny(['dead-1', 'dead-2'], query)).rejects.toMatchObject({
      ...{ code: 'test/ask-any-silent', kind: 'environment', message: 'dead-1 does not answer' },
    });
    await expect(queryAny([], query)).rejects.toMatchObject({ code: 'rack/nobody-to-ask', kind: 'environment' });
  });
});
