import { systemArrayName } from '../../core/machines/machine.ts';
import { type ConfigDocument, identityOf, nodeAt } from '../document/config-document.ts';
import { componentImagePaths, setAt } from './component-images.ts';

/** A config value that an install or upgrade changes, and a config apply must not. */
interface PreservedValue {
  /** Document kind; empty for the main document. */
  readonly kind: string;
  /** Limits the row to the document of this name. */
  readonly name?: string;
  /** Empty for the whole document. */
  readonly path: readonly string[];
}

/**
 * Values that keep their live state. An installed machine never reads its install settings again, and Kubernetes images
 * must be upgraded in order.
 */
const preservedValues: readonly PreservedValue[] = [
  ...['disk', 'diskSelector', 'image', 'wipe'].map((key) => ({ kind: '', path: ['machine', 'install', key] })),
  { kind: 'UnattendedInstallConfig', path: [] },
  // Talos overwrites any disk that a changed selector matches.
  { kind: 'RAIDArrayConfig', name: systemArrayName, path: [] },
  ...componentImagePaths,
];

/** Returns the desired documents with the preserved values copied from the live config. */
export const preserveLiveValues = (
  running: readonly ConfigDocument[],
  wanted: readonly ConfigDocument[],
): readonly ConfigDocument[] =>
  wanted.flatMap((document) => {
    const now = running.find((one) => identityOf(one) === identityOf(document));
    const rows = preservedValues.filter(
      ({ kind, name = document.name }) => kind === document.kind && name === document.name,
    );
    if (rows.some(({ path }) => path.length === 0)) return now === undefined ? [] : [now];
    for (const { path } of now === undefined ? [] : rows) setAt(document.root, path, now && nodeAt(now.root, ...path));
    return [document];
  });
