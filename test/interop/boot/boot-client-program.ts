/** Acts as PXE firmware: broadcasts one DISCOVER and prints the first reply. */
import { nodeNetwork } from '../../../bin/adapters/host/node-network.ts';
import { packetOf } from '../../../pxe/decision/request.fixture.ts';
import { encodeDhcp } from '../../../pxe/dhcp/encode-dhcp.ts';
import { ovmfPxeDiscover } from '../../../pxe/ovmf-requests.fixture.ts';

const [address = '', lastOctet = '1'] = process.argv.slice(2);
const broadcastAddress = '255.255.255.255';
const replied = Promise.withResolvers<string>();
const receiver = await nodeNetwork.openUdp({
  address: broadcastAddress,
  port: 68,
  shared: true,
  onMessage: (bytes) => {
    const { siaddr, file } = packetOf(bytes);
    replied.resolve(`${siaddr} ${file}`);
  },
});
const sender = await nodeNetwork.openUdp({
  address,
  port: 68,
  shared: true,
  broadcast: true,
  onMessage: () => undefined,
});
const chaddr = Uint8Array.of(2, 0, 0, 0, 0, Number(lastOctet));
sender.send(encodeDhcp({ ...packetOf(ovmfPxeDiscover), chaddr }), { address: broadcastAddress, port: 67 });
process.stdout.write(`${await replied.promise}\n`);
await Promise.all([receiver.close(), sender.close()]);
