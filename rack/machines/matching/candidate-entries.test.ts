import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { macOfBytes } from '../../../core/values/mac-address.ts';
import { candidateEntries } from './candidate-entries.ts';
import { matchesEntry } from './resolve-machines.ts';

const mac = fc.nat(5).map((last) => macOfBytes(Uint8Array.of(0x52, 0x54, 0, 0, 0, last)));
/** Few enough to collide, each in both byte orders. */
const uuid = fc.constantFrom(
  ...['4c4c4544-0042-3510-8052-b4c04f593101', '44454c4c-4200-1035-8052-b4c04f593101'],
  ...['4c4c4544-0042-3510-8052-b4c04f593102', '44454c4c-4200-1035-8052-b4c04f593102'],
);
const maybe = <Value>(one: fc.Arbitrary<Value>) => fc.option(one, { nil: undefined });
const entry = fc
  .record({ mac: maybe(mac), uuid: maybe(uuid) })
  .map((own): MachineSpec => ({ name: 'm', role: 'worker', address: '', disk: {}, ...own }));

it('returns every matching entry, in order', () => {
  const machine = fc.record({
    macs: fc.uniqueArray(mac),
    uuid: maybe(uuid),
    claimed: fc.array(uuid, { maxLength: 2 }),
  });
  fc.assert(
    fc.property(fc.array(entry), machine, (entries, { uuid: own, ...told }) => {
      const identity = { ...told, ...(own === undefined ? {} : { uuid: own }) };
      const uuids = own === undefined ? told.claimed : [own, ...told.claimed];
      const near = candidateEntries({ macs: told.macs, uuids }, entries);
      expect(near.filter((one) => matchesEntry(one, identity))).toEqual(
        entries.filter((one) => matchesEntry(one, identity)),
      );
    }),
  );
});
