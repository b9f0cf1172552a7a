import type { ConfigReader } from './config-reader.ts';

/** Checks that the hostname is either static or automatic. Talos treats an unset `auto` as off if a hostname is set. */
export function checkHostname(document: ConfigReader): void {
  const [auto, name] = [document.text('auto'), document.text('hostname')];
  if (auto === '' && name === '') document.refuse('', 'requires a hostname or auto: stable');
  if (auto !== '' && !['off', 'stable'].includes(auto)) document.refuse('auto', 'must be off or stable');
  else if (auto === 'stable' && name !== '')
    document.refuse('hostname', 'cannot be combined with auto: stable; set auto: "off"');
  const [host = ''] = name.split('.');
  if (name !== '' && (name.length > 253 || host.length === 0 || host.length > 63)) {
    document.refuse('hostname', 'must have at most 253 characters, and at most 63 in its first label');
  }
}
