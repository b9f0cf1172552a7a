import { defineFault } from '../../core/fault.ts';

export const schematicNotComputable = defineFault<{ why: string }>('talos/schematic-not-computable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ why }) => `Cannot compute the schematic ID without the Image Factory: ${why}`,
  state: () => 'Nothing was changed.',
  remedy: () =>
    'Remove that value, or upload the schematic to the Image Factory (POST /schematics) and use the ID that it returns.',
});
