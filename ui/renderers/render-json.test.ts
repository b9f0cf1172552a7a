import { describe, expect, it } from 'vitest';
import { sampleRun, stamp } from '../testing/sample-run.ts';
import { renderJson } from './render-json.ts';

describe('renderJson', () => {
  it('has the standard field names beside the released ones', () => {
    const line = renderJson({ type: 'trouble.found', kind: 'etcd-full', says: 'full', evidence: [], at: '' });
    expect(JSON.parse(line)).toMatchObject({ says: 'full', message: 'full' });
  });

  it('puts apiVersion, kind, type and time before the fields of the event', () => {
    const event = stamp({ type: 'step.waiting', step: 'bootstrap', title: 'Bootstrap etcd', reason: 'no leader\nyet' });
    expect(renderJson(event)).toBe(
      '{"apiVersion":"rackwright.dev/v1alpha1","kind":"Event","type":"step.waiting","at":"2026-09-11T10:00:00.250Z","step":"bootstrap","title":"Bootstrap etcd","reason":"no leader\\nyet"}',
    );
  });

  it('escapes terminal control characters from machines', () => {
    const event = stamp({ type: 'step.waiting', step: 'a', title: 'a', reason: 'serial S\u009b31m' });
    expect(renderJson(event)).toContain('serial S\\u009b31m');
  });

  it('round-trips every event', () => {
    for (const event of sampleRun.map((one) => stamp(one))) {
      const { apiVersion: _, kind, ...rest } = JSON.parse(renderJson(event)) as Record<string, unknown>;
      expect(kind).toBe('Event');
      expect(rest).toEqual(event);
    }
  });
});
