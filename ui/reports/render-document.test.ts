import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { renderDocument } from './render-document.ts';

describe('renderDocument', () => {
  it.each(['json', 'yaml'] as const)(
    'renders %s with control characters escaped and values unchanged',
    async (format) => {
      const value = { serial: 'S1\u009b31mred', 'a\u202eb': ['\u001b[2J', 'plain ü', 'two\nlines\u0085'], size: 3 };
      const text = await renderDocument(value, format);
      expect(text).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202e]/);
      expect(parse(text)).toEqual(value);
      expect(text).toContain('plain ü');
    },
  );
});
