/** Network boot: DHCP, ProxyDHCP, TFTP and HTTP servers, boot assets and BMC power control. */

export { assetsOf, assetUrl, emptySchematic, publicFactory } from './assets/asset.ts';
export { exportBundle, importBundle } from './assets/asset-bundle.ts';
export { AssetCache, type CachePorts, hashOf } from './assets/asset-cache.ts';
export { extendLockFile, type LockFile, lockFileName, readLock, readLockFile } from './assets/asset-lock.ts';
export { fetchRelease, type ReleaseFile } from './assets/fetch-release.ts';
export { packTar, type TarMember, tarOf } from './assets/pack-tar.ts';
export { type AssetConfig, type AssetState, listAssets, pullAssets, verifyAssets } from './assets/pull-assets.ts';
export { registerSchematic } from './assets/register-schematic.ts';
export { type CommandLines, type Ukis } from './decision/boot-file.ts';
export { admitUnknownMachines, type BootIntent } from './decision/decide-boot.ts';
export { type BootClient } from './decision/identify-client.ts';
export { NetbootOnce } from './decision/netboot-once.ts';
export { openDhcpServer } from './dhcp-server/open-dhcp-server.ts';
export { describeReply, parseReply } from './doctor/describe-reply.ts';
export { evaluateHost } from './doctor/evaluate-host.ts';
export { evaluateReplies } from './doctor/evaluate-replies.ts';
export { type Finding } from './doctor/finding.ts';
export { type HostFacts } from './doctor/host-facts.ts';
export { parseNft } from './doctor/parse-nft.ts';
export { probeDhcpServers, type ServerReply } from './doctor/probe-dhcp.ts';
export { probeFactory } from './doctor/probe-factory.ts';
export { ConfigUrls } from './http/config-urls.ts';
export { parseRange } from './http/parse-range.ts';
export { fetchLoaders, ipxeRelease } from './ipxe/fetch-loaders.ts';
export { findLoaders } from './ipxe/find-loaders.ts';
export { loaderNames } from './ipxe/loader-names.ts';
export { ipmiPower } from './power/ipmi-power.ts';
export type { FollowConsole, MachinePower, PowerLogin, PowerState, VirtualMedia } from './power/machine-power.ts';
export { programPower } from './power/program-power.ts';
export { redfishPower } from './power/redfish/redfish-power.ts';
export { ipmiConsole } from './power/serial-console.ts';
export { wakeOnLan } from './power/wake-on-lan.ts';
export type { DhcpServerKind } from './print-dhcp/dhcp-server-kinds.ts';
export { printDhcp } from './print-dhcp/print-dhcp.ts';
export { handleHttp } from './serving/handle-http.ts';
export {
  type BootInterface,
  type BootPorts,
  type BootService,
  type BootServiceOptions,
  serveBoots,
} from './serving/serve-boots.ts';
export { type DhcpMode } from './serving/serve-dhcp.ts';
