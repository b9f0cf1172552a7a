import { isContractAtLeast } from '../document/talos-contract.ts';
import { parseByteSize } from '../document/value-formats.ts';
import type { ConfigReader } from './config-reader.ts';
import { between, isSet, notNegative, type Rule, type RulesByKind, required, valid } from './document-rules.ts';

/** Checks an encryption section, of a volume document or of `machine.systemDiskEncryption`. */
export function checkEncryption(document: ConfigReader, section: string): void {
  if (!isSet(document, section)) return;
  if (document.text(`${section}.provider`) !== 'luks2') document.refuse(`${section}.provider`, 'must be luks2');
  required(`${section}.keys`)(document);
  const slots = new Set<number>();
  for (const { path } of document.below(`${section}.keys`)) {
    const slot = Number(document.text(`${path}.slot`));
    if (slots.has(slot)) document.refuse(`${path}.slot`, 'is used twice');
    slots.add(slot);
    if (!['static', 'nodeID', 'kms', 'tpm'].some((type) => document.has(`${path}.${type}`)))
      document.refuse(path, 'requires static, nodeID, kms or tpm; write an empty one as {}');
    between(`${path}.tpm.options.pcrs[]`, 0, 23)(document);
  }
}

const encryption: Rule = (document) => checkEncryption(document, 'encryption');

/** A partition label has 36 characters, two of which are the prefix. */
const volumeName = [
  required('name'),
  valid('name', /^[A-Za-z0-9-]{1,34}$/, 'must be at most 34 letters, digits and -'),
];

const sizeOrder: Rule = (document) => {
  const [least = 0, most] = ['minSize', 'maxSize'].map((key) => parseByteSize(document.text(`provisioning.${key}`)));
  if (most && least > most && !document.text('provisioning.maxSize').startsWith('-'))
    document.refuse('provisioning.minSize', 'exceeds maxSize');
  notNegative('provisioning.minSize')(document);
};

const partition: Rule = (document) => {
  required('provisioning.diskSelector.match')(document);
  if (!isSet(document, 'provisioning.minSize') && !isSet(document, 'provisioning.maxSize'))
    document.refuse('provisioning', 'requires minSize or maxSize');
  sizeOrder(document);
};

function forbid(document: ConfigReader, paths: readonly string[], where: string): void {
  for (const path of paths) if (isSet(document, path)) document.refuse(path, `is not allowed ${where}`);
}

const userVolume: Rule = (document) => {
  const type = document.text('volumeType').toLowerCase();
  if (type === 'directory')
    forbid(document, ['provisioning', 'encryption', 'filesystem', 'mount.disableAccessTime'], 'for a directory');
  else if (type === 'disk') {
    required('provisioning.diskSelector.match')(document);
    forbid(document, ['provisioning.minSize', 'provisioning.maxSize', 'provisioning.grow'], 'for a whole disk');
  } else partition(document);
  const types = ['xfs', 'ext4', ...(isContractAtLeast(document.minor, 'v1.14') ? ['btrfs'] : [])];
  const filesystem = document
    .text('filesystem.type')
    .toLowerCase()
    .replace(/^(none)?$/, 'xfs');
  if (!types.includes(filesystem)) document.refuse('filesystem.type', `must be one of ${types.join(', ')}`);
  else if (
    filesystem !== 'xfs' &&
    (document.isTrue('filesystem.projectQuotaSupport') || document.has('filesystem.xfs'))
  )
    document.refuse('filesystem', 'has options that only xfs supports');
};

const systemVolume: Rule = (document) => {
  const newer = isContractAtLeast(document.minor, 'v1.14') ? ['ETCD', 'CRI', 'KUBELET', 'LOG'] : [];
  const [name, names] = [document.text('name'), ['STATE', 'EPHEMERAL', 'IMAGECACHE', ...newer]];
  if (!names.includes(name)) document.refuse('name', `must be one of ${names.join(', ')}`);
  if (name === 'STATE') {
    forbid(document, ['provisioning'], 'for STATE');
    for (const { path } of document.below('encryption.keys'))
      if (document.isTrue(`${path}.lockToState`)) document.refuse(`${path}.lockToState`, 'is not allowed for STATE');
  }
  const hasNoMount =
    ['STATE', 'IMAGECACHE'].includes(name) || (newer.includes(name) && !isSet(document, 'provisioning'));
  if (newer.length > 0 && hasNoMount) forbid(document, ['mount'], 'for this volume');
  if (name === 'IMAGECACHE') forbid(document, ['filesystem'], 'for this volume');
  sizeOrder(document);
};

const deviceName = [required('name'), valid('name', /^[\w-]+$/, 'must be letters, digits, - and _')];

const logicalVolume: Rule = (document) => {
  const type = document.text('type').toLowerCase();
  if (!['raid1', 'raid10'].includes(type)) forbid(document, ['mirrors'], 'without type raid1 or raid10');
  if (!['raid0', 'raid10'].includes(type)) forbid(document, ['stripes'], 'without type raid0 or raid10');
};

export const storageRules: RulesByKind = {
  VolumeConfig: [systemVolume, encryption],
  UserVolumeConfig: [...volumeName, userVolume, encryption],
  RawVolumeConfig: [...volumeName, partition, encryption],
  SwapVolumeConfig: [...volumeName, partition, encryption],
  ExistingVolumeConfig: [
    required('name', 'discovery.volumeSelector.match'),
    valid('name', /^[A-Za-z0-9-]+$/, 'must be letters, digits and -'),
  ],
  ExternalVolumeConfig: [
    ...volumeName,
    required('filesystemType', 'mount.virtiofs.tag'),
    valid('filesystemType', /^virtiofs$/i, 'must be virtiofs'),
  ],
  ZswapConfig: [between('maxPoolPercent', 0, 100)],
  FilesystemTrimConfig: [notNegative('interval')],
  LVMVolumeGroupConfig: [...deviceName, required('provisioning.volumeSelector.match')],
  RAIDArrayConfig: [...deviceName, required('provisioning.volumeSelector.match')],
  LVMLogicalVolumeConfig: [
    ...deviceName,
    required('provisioning.volumeGroup', 'provisioning.maxSize'),
    notNegative('provisioning.maxSize'),
    valid('mirrors', (text) => Number(text) >= 1, 'must be at least 1'),
    valid('stripes', (text) => Number(text) >= 2, 'must be at least 2'),
    logicalVolume,
    sizeOrder,
  ],
};
