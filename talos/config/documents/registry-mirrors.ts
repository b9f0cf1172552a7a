import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { TalosContract } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';
import { registryHostSection } from './registry-hosts.ts';

/** Builds one document per registry mirror, for Talos 1.12 and later. */
export const mirrorDocuments = (contract: TalosContract, { registries }: RackSpec): PlainDocument[] =>
  Object.entries(registries?.mirrors ?? {}).map(([name, { endpoints, overridePath, fallback }]) =>
    configDocument(contract, 'RegistryMirrorConfig', {
      name,
      endpoints: endpoints.map((url) => ({ url, ...(overridePath === true ? { overridePath } : {}) })),
      ...(fallback ? {} : { skipFallback: true }),
    }),
  );

/** The same settings as `machine.registries`, for Talos 1.11. */
export const mirrorSections = (spec: RackSpec) => {
  const mirrors = Object.entries(spec.registries?.mirrors ?? {}).map(
    ([name, { endpoints, overridePath, fallback }]) =>
      [
        name,
        {
          endpoints,
          ...(overridePath === true ? { overridePath } : {}),
          ...(fallback ? {} : { skipFallback: true }),
        },
      ] as const,
  );
  const registries = {
    ...(mirrors.length === 0 ? {} : { mirrors: Object.fromEntries(mirrors) }),
    ...registryHostSection(spec),
  };
  return Object.keys(registries).length === 0 ? {} : { registries };
};
