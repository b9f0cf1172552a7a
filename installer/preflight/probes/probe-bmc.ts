import { faultFrom } from '../../../core/fault.ts';
import type { Clock, Endpoint, FetchHttp, Network } from '../../../core/ports.ts';
import type { BmcSettings } from '../../../core/rack-spec/keys/power.ts';
import type { MachineProbes } from './probes.ts';
import { queryUdp } from './query-udp.ts';

export interface BmcProbe {
  readonly fetchHttp: FetchHttp;
  readonly network: Pick<Network, 'openUdp'>;
  readonly clock: Pick<Clock, 'sleep'>;
}

/** RMCP: version 6, no acknowledgement wanted, class ASF; then ASF (IANA 4542): presence ping, tag 0, no data (ASF 2.0, 3.2.4.2). */
const presencePing = Uint8Array.of(0x06, 0, 0xff, 0x06, 0, 0, 0x11, 0xbe, 0x80, 0, 0, 0);
const presencePong = 0x40;

/**
 * Checks without credentials whether a BMC responds, either on the public Redfish service root or to an IPMI presence
 * ping. The certificate is not verified, because nothing secret is sent. Never rejects.
 */
export async function probeBmc(
  { address, through, port }: BmcSettings,
  probe: BmcProbe,
  signal: AbortSignal,
): Promise<NonNullable<MachineProbes['bmc']>> {
  const [redfish, isPong] = await Promise.all([
    queryRedfish(port === undefined || through === 'ipmi' ? address : `${address}:${port}`, probe, signal),
    pings({ address, port: (through === 'ipmi' ? port : undefined) ?? 623 }, probe, signal),
  ]);
  if (redfish.version !== undefined) return { kind: 'answers', address, why: `Redfish ${redfish.version}` };
  if (isPong) return { kind: 'answers', address, why: `IPMI; Redfish: ${redfish.why}` };
  return { kind: 'silent', address, why: `no Redfish (${redfish.why}) and no IPMI` };
}

async function queryRedfish(
  host: string,
  { fetchHttp }: BmcProbe,
  signal: AbortSignal,
): Promise<{ readonly version?: string; readonly why: string }> {
  try {
    const url = `https://${host}/redfish/v1/`;
    const { status, text } = await fetchHttp({ method: 'GET', url, anyCertificate: true }, signal);
    if (status !== 200) return { why: `status ${status}` };
    const { RedfishVersion: version } = JSON.parse(text) as { RedfishVersion?: unknown };
    return typeof version === 'string' ? { version, why: '' } : { why: 'the response has no RedfishVersion' };
  } catch (thrown) {
    return { why: thrown instanceof SyntaxError ? 'the response is not JSON' : faultFrom(thrown).message };
  }
}

async function pings(to: Endpoint, ports: BmcProbe, signal: AbortSignal): Promise<boolean> {
  const isPong = (bytes: Uint8Array) => (bytes[0] === 0x06 && bytes[8] === presencePong) || undefined;
  const question = { to, encode: () => presencePing, decode: isPong };
  return (await queryUdp(question, ports, signal)) === true;
}
