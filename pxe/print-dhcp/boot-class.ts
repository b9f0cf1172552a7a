import { clientArchitecture } from '../decision/client-architecture.ts';
import { type AvailableBootFiles, type BootMethod, decideBoot } from '../decision/decide-boot.ts';
import { identifyClient } from '../decision/identify-client.ts';
import { dhcpMessage, dhcpOption } from '../dhcp/dhcp-option.ts';
import { bootRequest, type DhcpPacket, noAddress } from '../dhcp/dhcp-packet.ts';
import { encodedOption, optionValue } from '../dhcp/option-table.ts';
import { bootReply } from '../serving/boot-reply.ts';
import { bytesOfText } from '../wire-text.ts';

/** A class of clients that an external DHCP server must give the same boot options. */
export interface BootClass {
  /** Letters, digits and dashes: `rackwright-1`. */
  readonly name: string;
  /** For comments in the output: `x64 UEFI, x64 UEFI (EBC): talos-amd64.efi`. */
  readonly title: string;
  readonly vendorClass: 'PXEClient' | 'HTTPClient';
  /** The architecture types in option 93. */
  readonly architectures: readonly number[];
  /** Whether the class matches only iPXE clients or only other clients. */
  readonly isIpxe: boolean;
  /** siaddr, and the header fields `sname` and `file`. */
  readonly nextServer: string;
  readonly serverName: string;
  readonly fileName: string;
  /** Options 60, 43 where there is one, and 67: code and bytes. */
  readonly options: readonly (readonly [code: number, bytes: Uint8Array])[];
}

/** The highest architecture type in the IANA registry. */
const highestArchitecture = 41;

/**
 * Computes Rackwright's own reply for every possible kind of client, and groups clients with equal replies into
 * classes.
 */
export function bootClasses(
  offers: AvailableBootFiles,
  serverAddress: string,
  through?: BootMethod,
): readonly BootClass[] {
  const classes = new Map<string, Omit<BootClass, 'name' | 'title'>>();
  for (let architecture = 0; architecture <= highestArchitecture; architecture += 1) {
    for (const isIpxe of [false, true]) {
      for (const vendorClass of ['PXEClient', 'HTTPClient'] as const) {
        const reply = replyFor(discoverOf({ architecture, isIpxe, vendorClass }), { offers, serverAddress, through });
        if (reply === undefined || optionValue(reply.options, 'vendorClass') !== vendorClass) continue;
        const key = `${vendorClass} ${isIpxe} ${optionValue(reply.options, 'bootFileName') ?? ''}`;
        const known = classes.get(key);
        classes.set(key, {
          vendorClass,
          isIpxe,
          architectures: [...(known?.architectures ?? []), architecture],
          nextServer: reply.siaddr,
          serverName: reply.sname,
          fileName: reply.file,
          options: bootOptionCodes.flatMap((code) => {
            const value = reply.options.get(code);
            return value === undefined ? [] : [[code, value] as const];
          }),
        });
      }
    }
  }
  return [...classes.values()].map((one, index) => ({
    ...one,
    name: `rackwright-${index + 1}`,
    title: `${one.architectures.map((type) => clientArchitecture(type).name).join(', ')}${one.isIpxe ? ', iPXE' : ''}: ${one.fileName}`,
  }));
}

/** Option 175 is omitted: it only matters when two servers respond. */
const bootOptionCodes = [dhcpOption.vendorClass, dhcpOption.vendorSpecific, dhcpOption.bootFileName];

function replyFor(
  request: DhcpPacket,
  of: { readonly offers: AvailableBootFiles; readonly serverAddress: string; readonly through: BootMethod | undefined },
): DhcpPacket | undefined {
  const { offers, serverAddress, through } = of;
  const identified = identifyClient(request, 'dhcp');
  if (identified.kind !== 'client') return undefined;
  const decision = decideBoot(identified.client, { kind: 'boot', ...(through && { through }) }, offers);
  return bootReply(request, 'dhcp', decision, serverAddress);
}

/** Builds a DISCOVER with all fields that affect the reply. */
export function discoverOf(client: {
  readonly architecture: number;
  readonly isIpxe: boolean;
  readonly vendorClass: 'PXEClient' | 'HTTPClient';
}): DhcpPacket {
  const type = String(client.architecture).padStart(5, '0');
  return {
    op: bootRequest,
    htype: 1,
    hops: 0,
    xid: 1,
    secs: 0,
    flags: 0x8000,
    ciaddr: noAddress,
    yiaddr: noAddress,
    siaddr: noAddress,
    giaddr: noAddress,
    chaddr: Uint8Array.of(2, 0, 0, 0, client.isIpxe ? 1 : 0, client.architecture),
    sname: '',
    file: '',
    options: new Map([
      encodedOption('messageType', dhcpMessage.discover),
      encodedOption('maximumMessageSize', 1472),
      encodedOption('parameterRequestList', Uint8Array.of(1, 3, 6, 43, 54, 60, 66, 67, 97)),
      ...(client.isIpxe ? [encodedOption('userClass', bytesOfText('iPXE'))] : []),
      encodedOption('clientArchitecture', [client.architecture]),
      encodedOption('vendorClass', `${client.vendorClass}:Arch:${type}:UNDI:003016`),
    ]),
  };
}
