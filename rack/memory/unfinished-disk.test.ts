import { expect, it } from 'vitest';
import type { JournalRecord } from '../../core/journal/journal.ts';
import { unfinishedDisk } from './unfinished-disk.ts';

const started: JournalRecord = { type: 'step.started', step: 'install/cp-1', memory: { disk: 'serial S1' } };
const permitted: JournalRecord = { type: 'step.permitted', step: 'install/cp-1', reason: '--retry' };
const ended = (step: string): JournalRecord => ({ type: 'step.confirmed', step });

it.each<[string, JournalRecord[], string | undefined]>([
  ['a started install', [started], 'serial S1'],
  ['an install that may be retried', [started, permitted], 'serial S1'],
  ['an install next to a finished one on another machine', [started, ended('install/cp-2')], 'serial S1'],
  ['a finished install', [started, ended('install/cp-1')], undefined],
  [
    'an install that was finished and reset',
    [started, ended('install/cp-1'), permitted, ended('reset/cp-1')],
    undefined,
  ],
  ['an install whose disk was wiped since', [started, permitted, ended('wipe/cp-1')], undefined],
  ['a machine that was never installed', [ended('secrets')], undefined],
])('the unfinished disk of %s', (_what, records, disk) => {
  const entries = records.map((record) => ({ record }));
  expect(unfinishedDisk(entries, 'cp-1')).toBe(disk);
});
