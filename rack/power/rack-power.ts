import { dirname, resolve } from 'node:path';
import { defineFault } from '../../core/fault.ts';
import type { FetchPinned, Files, Network, RunProgram } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import {
  ipmiConsole,
  ipmiPower,
  type MachinePower,
  type PowerLogin,
  programPower,
  redfishPower,
  wakeOnLan,
} from '../../pxe/index.ts';
import { type LoginStore, type PowerLogins, readPowerLogins } from './power-logins.ts';

export interface PowerPorts {
  readonly files: Pick<Files, 'mode' | 'readText' | 'ensureOwn'>;
  readonly network: Pick<Network, 'interfaces' | 'openUdp'>;
  readonly fetchPinned: FetchPinned;
  readonly runProgram: RunProgram;
}

export interface PowerOptions extends LoginStore {
  readonly spec: Pick<RackSpec, 'network'>;
  /** The rack file's directory. */
  readonly directory: string;
  /** Credentials given to this process for all machines. They take precedence over stored ones. */
  readonly powerLogin?: PowerLogin;
}

const noAddress = defineFault<{ name: string; interface: string }>('rack/nowhere-to-wake-from', {
  kind: 'operator',
  title: ({ name, interface: link }) =>
    `Cannot send Wake-on-LAN to ${name}: interface ${link} on this host has no address`,
  state: () => 'Nothing was sent.',
  remedy: ({ interface: link }) => `Assign ${link} an address on the provisioning network.`,
});

/**
 * Returns a lookup for a machine's power control. It yields `undefined` if the rack file configures none or credentials
 * are missing, and the operator must then act manually. `uuid` is the observed UUID, for entries without one. Faults
 * are as for the encrypted cluster secrets.
 */
export function rackPower(place: PowerOptions, ports: PowerPorts) {
  let logins: Promise<PowerLogins> | undefined;
  return async (entry: MachineSpec, uuid = entry.uuid): Promise<MachinePower | undefined> => {
    const { name, bmc, power, mac } = entry;
    if (power?.program !== undefined) {
      // A bare name is also resolved next to the rack file, never through PATH.
      const program = resolve(place.directory, power.program);
      await ports.files.ensureOwn(dirname(program));
      return programPower({ program, machine: name }, ports.runProgram);
    }
    if (power?.wakeOnLan === true && mac !== undefined) {
      const link = place.spec.network.interface ?? 'network.interface';
      const [own] = ports.network.interfaces().find((one) => one.name === link)?.ipv4 ?? [];
      if (own === undefined) throw noAddress({ name, interface: link });
      return wakeOnLan({ mac, from: own.address, broadcast: '255.255.255.255' }, ports.network);
    }
    if (bmc === undefined) return undefined;
    logins ??= readPowerLogins(place, ports.files);
    const { all, machines } = await logins;
    const login = place.powerLogin ?? machines[name] ?? all;
    if (login === undefined) return undefined;
    const { address, certificate, through } = bmc;
    const ipmi = { address, port: (through === 'ipmi' ? bmc.port : undefined) ?? 623, login, by: `IPMI at ${address}` };
    const redfish = { address, port: bmc.port ?? 443, certificate, login, uuid, by: `Redfish at ${address}` };
    const driver = through === 'ipmi' ? ipmiPower(ipmi, ports.runProgram) : redfishPower(redfish, ports.fetchPinned);
    // Redfish has no serial console transport, but most Redfish BMCs also support IPMI.
    return { ...driver, followConsole: ipmiConsole(ipmi, ports.runProgram) };
  };
}

export type RackPower = ReturnType<typeof rackPower>;
