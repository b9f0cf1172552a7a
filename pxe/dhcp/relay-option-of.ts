import { type DhcpPacket, noAddress } from './dhcp-packet.ts';
import { optionValue } from './option-table.ts';

/**
 * Returns a sub-option of the relay agent information (option 82), or `undefined`. In a message that was not relayed,
 * the client wrote the option itself, so it is echoed but otherwise ignored (RFC 3046 section 2.1).
 */
export function relayOptionOf(request: DhcpPacket, code: number): Uint8Array | undefined {
  if (request.giaddr === noAddress) return undefined;
  return optionValue(request.options, 'relayAgentInformation')?.find(([known]) => known === code)?.[1];
}
