import { describe, expect, it } from 'vitest';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { checkMaintenanceConfig, renderMaintenanceConfig } from './maintenance-config.ts';

const logs = { apiVersion: 'v1alpha1', kind: 'KmsgLogConfig', name: 'console', url: 'udp://10.0.0.2:5514' };
const vlan = 'apiVersion: v1alpha1\nkind: VLANConfig\nname: eno1.40\nvlanID: 40\nparent: eno1\n';

const messageOf = (inline: string | Readonly<Record<string, unknown>>, version = 'v1.13.9') =>
  checkMaintenanceConfig([{ inline }], version).map(({ document, line, message }) => `${document}:${line} ${message}`);

describe('maintenance config', () => {
  it('accepts and concatenates logging and link documents', () => {
    expect(checkMaintenanceConfig([{ inline: logs }, { inline: vlan }], 'v1.13.9')).toEqual([]);
    expect(renderMaintenanceConfig([{ inline: logs }, { inline: vlan }])).toMatch(/5514\n---\napiVersion: v1alpha1\n/);
  });

  it.each([
    ['the main document', 'machine:\n  install: { disk: /dev/sda }\n', mentions('main:1', 'Talos')],
    ['an empty main document', 'version: v1alpha1\nmachine: {}\n', mentions('main:1', 'Talos')],
    [
      'a volume',
      'apiVersion: v1alpha1\nkind: UserVolumeConfig\nname: data\n',
      mentions('UserVolumeConfig data:1', 'BondConfig'),
    ],
    [
      'a SideroLink connection',
      'apiVersion: v1alpha1\nkind: SideroLinkConfig\napiUrl: x\n',
      mentions('SideroLinkConfig:1', 'BondConfig'),
    ],
    ['an unknown kind', 'apiVersion: v1alpha1\nkind: InstallNowConfig\n', mentions('InstallNowConfig:1', 'BondConfig')],
    ['an unknown key', `${vlan}colour: red\n`, mentions('VLANConfig eno1.40:6', 'v1.13')],
    ['a duplicate document', `${vlan}---\n${vlan}`, mentions('VLANConfig eno1.40:7')],
    ['a list instead of a document', '- a\n', mentions('main:1')],
  ])('rejects %s', (_, text, says) => {
    expect(messageOf(text)).toEqual([expect.stringMatching(says)]);
  });

  it('rejects a kind from a later Talos version', () => {
    expect(messageOf(vlan, 'v1.11.6')).toEqual([mentioning('VLANConfig', 'v1.12')]);
    expect(messageOf(logs, 'v1.11.6')).toEqual([]);
  });
});
