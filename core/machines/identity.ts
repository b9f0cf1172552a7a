import type { MacAddress } from '../values/mac-address.ts';
import { isIdentifyingUuid } from '../values/smbios-uuid.ts';
import type { Machine } from './machine.ts';
import { machinesWithUuid, type Rack } from './rack.ts';

/** How users and files identify a machine: by UUID, or by its MAC addresses with the reason the UUID is unusable. */
export type Identity =
  | { readonly kind: 'uuid'; readonly uuid: string }
  | { readonly kind: 'macs'; readonly macs: readonly MacAddress[]; readonly because: string };

/** Uses the SMBIOS UUID unless it is blank, a vendor default, or also reported by another machine. */
export function identityOf(machine: Machine, rack: Rack): Identity {
  const because = reasonAgainstUuid(machine, rack);
  if (because === undefined && machine.uuid !== undefined) return { kind: 'uuid', uuid: machine.uuid };
  return { kind: 'macs', macs: [...machine.macs].sort(), because: because ?? 'it reports no UUID' };
}

function reasonAgainstUuid(machine: Machine, rack: Rack): string | undefined {
  const { uuid } = machine;
  if (uuid === undefined) return 'it reports no UUID';
  if (!isIdentifyingUuid(uuid)) return `its UUID ${uuid} is blank or a vendor default`;
  // An inspected machine keeps its identity even if a boot request from another host claims its UUID.
  const mayBeIt = ({ lastReading }: Machine) => lastReading !== undefined || machine.lastReading === undefined;
  const others = machinesWithUuid(rack, uuid).filter((one) => one.id !== machine.id && mayBeIt(one));
  if (others.length === 0) return undefined;
  return `its UUID ${uuid} is also reported by ${others.map(({ macs }) => macs.join(' ')).join(', ')}`;
}
