import { describe, expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import { identifyClient } from '../decision/identify-client.ts';
import { dhcpMessage } from '../dhcp/dhcp-option.ts';
import { bootReply, type DhcpPacket, noAddress } from '../dhcp/dhcp-packet.ts';
import { encodedOption, type OptionName, type OptionValue } from '../dhcp/option-table.ts';
import { describeReply } from './describe-reply.ts';
import { evaluateReplies } from './evaluate-replies.ts';
import { composeDiscover, type ProbeClient, probeClients } from './probe-client.ts';

const noise = Uint8Array.from({ length: 16 }, (_, at) => at);
const [pxe, http] = probeClients as [ProbeClient, ProbeClient];
const skipDiscovery: OptionValue<'vendorSpecific'> = [[6, Uint8Array.of(8)]];

type Options = { readonly [Name in OptionName]?: OptionValue<Name> };

function answerOf(asker: ProbeClient, options: Options, header: Partial<DhcpPacket> = {}) {
  const named = { messageType: dhcpMessage.offer, serverIdentifier: '10.0.0.1', ...options };
  const packet: DhcpPacket = {
    ...composeDiscover(asker, noise),
    op: bootReply,
    yiaddr: '10.0.0.50',
    ...header,
    options: new Map(Object.entries(named).map(([name, value]) => encodedOption(name as OptionName, value as never))),
  };
  return { asker, from: '10.0.0.1', packet };
}
const idsOf = (...answers: ReturnType<typeof answerOf>[]) =>
  evaluateReplies(answers, ['10.0.0.2']).map(({ id, verdict }) => `${verdict} ${id}`);

describe('DHCP probes', () => {
  it.each(probeClients)('are identified as firmware by a boot server: $name', (asker) => {
    expect(identifyClient(composeDiscover(asker, noise), 'dhcp')).toMatchObject({
      kind: 'client',
      client: { architectures: [asker.architecture], mac: '02:04:05:06:07:08' },
    });
  });
});

describe('evaluating DHCP replies', () => {
  it('passes a server that offers addresses without boot options', () => {
    const answer = answerOf(pxe, {});
    expect(idsOf(answer)).toEqual(['pass boot/dhcp-server']);
    expect(describeReply(answer)).not.toMatch(/\d/);
  });

  it('fails a server that sends option 60 without option 43', () => {
    const answer = answerOf(pxe, { vendorClass: 'PXEClient' });
    expect(idsOf(answer, answerOf(http, {}))).toEqual(['pass boot/dhcp-server', 'fail boot/option-60-alone']);
    expect(describeReply(answer)).toMatch(mentions('10.0.0.1', 4011, 'PXE-E16'));
  });

  it('only warns about option 60 without option 43 when boot.dhcp is firmware', () => {
    const answers = [answerOf(pxe, { vendorClass: 'PXEClient' })];
    const evaluateWith = (dhcp?: 'proxy' | 'firmware') =>
      evaluateReplies(answers, ['10.0.0.2'], dhcp).find(({ id }) => id === 'boot/option-60-alone');
    const { verdict, says, remedy } = evaluateWith('firmware') ?? {};
    expect(verdict).toBe('warn');
    expect(says).toMatch(mentions('boot.dhcp: firmware', 'iPXE', '10.0.0.1'));
    expect(remedy).not.toBe(evaluateWith('proxy')?.remedy);
    expect(evaluateWith('proxy')).toMatchObject({
      verdict: 'fail',
      remedy: expect.stringContaining('set boot.dhcp') as string,
    });
    expect(evaluateWith('proxy')).toEqual(evaluateWith());
  });

  it('distinguishes a competing boot server from a stale boot file name', () => {
    const boots = answerOf(pxe, { vendorClass: 'PXEClient', vendorSpecific: skipDiscovery, bootFileName: 'a.efi' });
    expect(idsOf(boots)).toEqual(['pass boot/dhcp-server', 'fail boot/foreign-boot-file']);
    expect(describeReply(boots)).toMatch(mentions('a.efi'));
    const stale = answerOf(pxe, {}, { file: 'stale.0' });
    expect(idsOf(stale)).toEqual(['pass boot/dhcp-server', 'warn boot/stale-boot-file']);
    const overHttp = answerOf(http, { vendorClass: 'HTTPClient', bootFileName: 'http://10.0.0.1/a.efi' });
    expect(idsOf(overHttp)).toEqual(['pass boot/dhcp-server', 'fail boot/foreign-boot-file']);
    expect(describeReply(overHttp)).toMatch(mentions('http://10.0.0.1/a.efi'));
  });

  it('distinguishes a second ProxyDHCP server from Rackwright', () => {
    const proxy = (serverIdentifier: string) =>
      answerOf(
        pxe,
        { serverIdentifier, vendorClass: 'PXEClient', vendorSpecific: skipDiscovery, bootFileName: 'x.efi' },
        { yiaddr: noAddress },
      );
    const gives = answerOf(pxe, {});
    expect(idsOf(gives, proxy('10.0.0.2'))).toEqual(['pass boot/dhcp-server']);
    expect(idsOf(gives, proxy('10.0.0.3'))).toEqual(['pass boot/dhcp-server', 'fail boot/second-proxy']);
  });

  it('fails without a DHCP server and warns about two', () => {
    expect(idsOf()).toEqual(['fail boot/dhcp-server']);
    expect(idsOf(answerOf(pxe, {}), answerOf(pxe, { serverIdentifier: '10.0.0.9' }))).toEqual([
      'warn boot/dhcp-server',
    ]);
  });

  it('warns about a server without a server identifier', () => {
    const answer = answerOf(pxe, {});
    const { packet } = answer;
    const options = new Map([...packet.options].filter(([code]) => code !== 54));
    const mute = { ...answer, packet: { ...packet, options } };
    expect(idsOf(mute)).toEqual(['pass boot/dhcp-server', 'warn boot/no-server-identifier']);
    expect(describeReply(mute)).toMatch(mentions('UEFI', 54));
  });
});
