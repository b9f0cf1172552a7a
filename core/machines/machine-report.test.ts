import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { machineListReport } from './machine-report.ts';

const published = fileURLToPath(new URL('../../docs/machine-list.schema.json', import.meta.url));

describe('the schema of get machines -o json', () => {
  it('matches the published schema', () => {
    expect(JSON.parse(readFileSync(published, 'utf8'))).toEqual(z.toJSONSchema(machineListReport));
  });
});
