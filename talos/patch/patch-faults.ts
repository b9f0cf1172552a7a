import { defineFault, type SourceLocation } from '../../core/fault.ts';
import { type ConfigProblem } from '../document/config-document.ts';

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

/** The patches are written for another config layout than the one that a machine keeps from its install. */
export const layoutConflict = defineFault<{ name: string; form: string; conflicts: readonly ConfigProblem[] }>(
  'talos/layout-conflict',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ name, form, conflicts }) =>
      `The patches do not fit the machine config of ${name}, which has the layout of Talos ${form}: ${conflicts.map(({ document, path, message }) => `${`${document} ${path}`.trim()} ${message}`).join('; ')}`,
    state: () => 'No machine config was applied. A machine keeps the layout of its install when it is upgraded.',
    remedy: () => 'Write the patch for the fields or documents that the machine already has, or reinstall the machine.',
  },
);

const at = ({ file, line, path }: SourceLocation): string =>
  `${file}${line === undefined ? '' : `:${line}`}${path === '' ? '' : ` ${path}`}`;
