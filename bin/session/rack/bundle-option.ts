import { Option } from 'commander';
import { collect } from '../parse-options.ts';

export interface BundleFlags {
  readonly bundle?: readonly string[];
}

export const bundleOption = (): Option =>
  new Option('--bundle <file>', 'serve this bundle to an air-gapped rack (repeatable, oldest first)').argParser(
    collect,
  );
