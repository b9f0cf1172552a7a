import type { Descriptor, Entry } from '../../../core/oci-content.ts';
import type { Clock, Files, HttpDownload, LargeFiles, OpenHttp, RunProgram } from '../../../core/ports.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { RegistryTarget } from '../../artifact/connect-registry.ts';
import type { BlobStore } from '../blob-store.ts';
import type { Architectures } from '../manifests.ts';

export interface FetchPorts {
  readonly files: Files;
  readonly largeFiles: LargeFiles;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly openHttp: OpenHttp;
  readonly runProgram: RunProgram;
  /** Finds the login for a registry host. */
  readonly loginFor: (host: string) => Promise<RegistryTarget['login']>;
}

/** Requests a blob with these headers. */
export type GetBlob = (blob: Descriptor, headers: Readonly<Record<string, string>>) => Promise<HttpDownload>;

/** What fetching the parts of one bundle shares. */
export interface FetchDeps extends FetchPorts {
  readonly store: BlobStore;
  readonly registries: RackSpec['registries'];
  readonly architectures: Architectures;
  /** Where each blob that is not in the store yet can be requested, by digest. */
  readonly sources: Map<string, GetBlob>;
  readonly signal: AbortSignal;
}

/** An entry whose manifests are in the store, and the digest to pin it by. */
export interface Fetched {
  readonly entry: Entry;
  readonly pin?: string | undefined;
}
