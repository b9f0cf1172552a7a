import { defineFault } from '../core/fault.ts';

export const ukiMissing = defineFault<{ architecture: string; path: string }>('pxe/uki-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ architecture, path }) => `The Talos UKI for ${architecture} was not found: ${path}`,
  state: () => 'No boot service was started; no machine was answered.',
  remedy: ({ path }) => `Put the UKI for your Talos version at ${path}, or correct boot.uki in the rack file.`,
});

const nothingServed = () => 'No boot service was started; no machine was answered.';

export const interfaceRefused = defineFault<{ name: string; why: 'default-route' | 'wireless' }>(
  'pxe/interface-refused',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ name, why }) =>
      why === 'wireless'
        ? `Refusing to run the boot server on ${name}: it is wireless`
        : `Refusing to run the boot server on ${name}: it has the default route`,
    state: nothingServed,
    remedy: ({ name }) =>
      `Set the provisioning interface in the rack file. If ${name} is the right one, allow it with --allow-interface ${name}.`,
  },
);

export const interfacesIndistinct = defineFault<{ names: readonly string[] }>('pxe/interfaces-indistinct', {
  kind: 'operator',
  exitCode: 4,
  title: ({ names }) => `Cannot distinguish broadcasts on ${names.join(' and ')}`,
  state: nothingServed,
  remedy: () =>
    'Install the optional package koffi (npm install), use systemd socket activation (docs/privileges.md), or serve only one interface.',
});
