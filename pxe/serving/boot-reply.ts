import { advertisementOf, type BootDecision } from '../decision/decide-boot.ts';
import type { DhcpService } from '../decision/identify-client.ts';
import { dhcpMessage } from '../dhcp/dhcp-option.ts';
import { type DhcpPacket, messageTypeOf } from '../dhcp/dhcp-packet.ts';
import { encodedOption } from '../dhcp/option-table.ts';
import { type BootFields, frameReply } from './frame-reply.ts';

/** PXE 2.1 discovery control, sub-option 6 of option 43. Bit 3: use this packet's boot file and skip discovery. */
const discoveryControl = 6;
const takeThisBootFile = Uint8Array.of(8);
const skipDiscovery = encodedOption('vendorSpecific', [[discoveryControl, takeThisBootFile]]);

/**
 * iPXE's priority (option 175, sub-option 1), a signed number that defaults to 0. A higher one makes iPXE prefer this
 * boot file to a stale option 67 from the DHCP server.
 */
const ipxePriority = 1;
const highPriority = Uint8Array.of(1);
const ipxePriorityOption = encodedOption('ipxe', [[ipxePriority, highPriority]]);

const vendorClasses = {
  PXEClient: encodedOption('vendorClass', 'PXEClient'),
  HTTPClient: encodedOption('vendorClass', 'HTTPClient'),
};

/**
 * Builds the ProxyDHCP reply: an OFFER for a DISCOVER on port 67, or an ACK for a REQUEST on port 4011 (PXE 2.1; format
 * of RFC 2131). `undefined` if none is sent. It has no address; firmware combines it with the DHCP server's OFFER. EDK2
 * drops replies without options 53 and 54.
 */
export function bootReply(
  request: DhcpPacket,
  service: DhcpService,
  decision: BootDecision,
  serverAddress: string,
): DhcpPacket | undefined {
  const message = replyMessage(messageTypeOf(request), service);
  if (message === undefined) return undefined;
  const boot = bootFields(service, decision, serverAddress);
  return boot === undefined ? undefined : frameReply(request, { message, serverIdentifier: serverAddress, boot });
}

/**
 * Converts a decision to DHCP fields; `undefined` if it offers no file. The name goes into both the header, for PXE
 * ROMs and U-Boot, and option 67, for EDK2.
 */
export function bootFields(
  service: DhcpService,
  decision: BootDecision,
  serverAddress: string,
): BootFields | undefined {
  const advertisement = advertisementOf(decision);
  if (advertisement === undefined) return undefined;
  const { bootFile, vendorClass } = advertisement;
  const skipsDiscovery = vendorClass === 'PXEClient' && service === 'dhcp';
  const options = [vendorClasses[vendorClass]];
  if (skipsDiscovery) options.push(skipDiscovery);
  if (vendorClass === 'PXEClient' && bootFile.startsWith('http://')) options.push(ipxePriorityOption);
  options.push(encodedOption('bootFileName', bootFile));
  return { siaddr: serverAddress, sname: serverAddress, file: bootFile.length <= 127 ? bootFile : '', options };
}

function replyMessage(message: number | undefined, service: DhcpService): number | undefined {
  if (service === 'dhcp') return message === dhcpMessage.discover ? dhcpMessage.offer : undefined;
  return message === dhcpMessage.request ? dhcpMessage.ack : undefined;
}
