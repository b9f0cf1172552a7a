import type { Journal } from '../../../../core/journal/journal.ts';
import type { TalosImage } from '../../../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { talosOf } from '../../../../core/rack-spec/talos-of.ts';
import { installerExtensions, installerSchematic } from '../../../../talos/index.ts';

/**
 * Lists the extensions that a machine runs and that its next image lacks, except those that the rack file dropped: it
 * had them in an approved plan, or lists them under `talos.dropExtensions`. Empty if the next image's are unknown.
 */
export function undeclaredDrops(
  spec: Pick<RackSpec, 'talos'>,
  entry: Pick<MachineSpec, 'name' | 'talos'>,
  image: TalosImage | undefined,
  entries: Journal['entries'],
): readonly string[] {
  const next = talosOf(spec, entry);
  const kept = installerExtensions(next);
  if (image === undefined || kept === undefined) return [];
  if (image.schematic !== undefined && image.schematic === installerSchematic(next)) return [];
  const declared = entries
    .flatMap(({ record }) => (record.type === 'plan.approved' ? [record.settings] : []))
    .flatMap((settings) => ['talos.schematic', `machines.${entry.name}.talos`].map((key) => settings[key] ?? ''))
    .join('\n');
  const allowed = (spec.talos.dropExtensions ?? []).map((name) => name.replace(/^.*\//, ''));
  // A schematic that was given by its id does not show what an inline one must keep, so it declares nothing.
  return image.extensions.filter(
    (name) => !kept.includes(name) && !allowed.includes(name) && !declared.includes(`/${name}"`),
  );
}
