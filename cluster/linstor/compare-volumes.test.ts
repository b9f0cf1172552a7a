import { expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { compareVolumes } from './compare-volumes.ts';

it('reports volumes created or deleted after the backup and ignores pools and snapshots', () => {
  const pool = ['control', 'linstor_my--data-thin', 'linstor_my--data-thin-tpool', 'linstor_my--data-thin_tmeta'];
  const of = (...names: string[]) => [...pool, ...names.map((name) => `linstor_my--data-${name}`)];
  const devices = new Map([
    ['a', of('pvc--kept_00000', 'pvc--kept.meta_00000', 'pvc--new_00000', 'pvc--gone_00000_snapshot--1')],
    ['b', of('pvc--new_00000')],
  ]);
  expect(compareVolumes(['pvc-kept', 'pvc-gone'], devices)).toEqual([
    mentioning('pvc-new', 'a, b'),
    mentioning('pvc-gone'),
  ]);
  expect(compareVolumes(['pvc-kept', 'pvc-new'], devices)).toEqual([]);
});
