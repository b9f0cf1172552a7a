import { defineFault, type SourceLocation } from '../../core/fault.ts';

export interface PatchProblem {
  readonly place: SourceLocation;
  /** The patch document and its problem. */
  readonly message: string;
}

/** Talos would reject the patches. Lists each problem with its location. */
export const patchRefused = defineFault<{ problems: readonly PatchProblem[] }>('talos/patch-refused', {
  kind: 'operator',
  exitCode: 4,
  title: ({ problems }) =>
    `Cannot apply the config patches: ${problems.map(({ place, message }) => `${at(place)}: ${message}`).join('; ')}`,
  state: () => 'No machine config was generated or applied.',
  remedy: () => 'Fix the listed errors in the patches and run the command again.',
});

const at = ({ file, line, path }: SourceLocation): string =>
  `${file}${line === undefined ? '' : `:${line}`}${path === '' ? '' : ` ${path}`}`;
