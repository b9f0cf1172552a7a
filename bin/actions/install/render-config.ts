import { join, resolve } from 'node:path';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { inventoryPath, parseInventory, type RealValues, renderConfigs } from '../../../rack/index.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { type LoadedRack, loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface RenderConfigFlags {
  readonly to?: string;
  readonly showSecrets?: true;
  readonly state?: string;
}

const noSecretsToShow = defineFault<{ path: string }>('installer/no-secrets-to-show', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `There are no cluster secrets at ${path}`,
  state: () => 'No machine config was rendered.',
  remedy: () => 'Omit --show-secrets, pass the --state of the install, or run rackwright secrets import first.',
});

/** Prints or writes the machine configs of a rack file. Notes go to standard error, so the output is only YAML. */
export const renderConfig = (
  machine: string | undefined,
  path: string,
  flags: RenderConfigFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { to, showSecrets = false } = flags;
    const rack = await loadRack(path, showSecrets ? flags : { needsState: false, allowsMissingSecrets: true }, world);
    const configs = renderConfigs(
      rack.rackFile.spec,
      machine,
      showSecrets ? await readRealValues(rack, world) : undefined,
    );
    for (const warning of rack.rackFile.warnings ?? []) world.err.write(`warning: ${warning}\n`);
    const texts = configs.map(({ name, text, unknown }) => {
      const placeholders = [...(showSecrets ? [] : ['secrets']), ...unknown].join(', ');
      if (showSecrets && unknown.length > 0)
        world.err.write(`warning: ${name} has not been discovered: replace PLACEHOLDER for ${placeholders}\n`);
      return {
        name,
        text: `# ${name}${placeholders === '' ? '' : `: PLACEHOLDER stands for ${placeholders}`}\n${text}`,
      };
    });
    if (to === undefined) world.out.write(texts.map(({ text }) => text).join('---\n'));
    else {
      const directory = resolve(world.workingDirectory, to);
      await world.files.makeDirectory(directory, showSecrets ? 0o700 : 0o755);
      for (const { name, text } of texts) {
        await world.files.writeAtomically(join(directory, `${name}.yaml`), text, showSecrets ? 0o600 : 0o644);
        world.out.write(`${join(to, `${name}.yaml`)}\n`);
      }
    }
    return 0;
  });

async function readRealValues(rack: LoadedRack, world: World): Promise<RealValues> {
  const store = secretsAt(rack, world);
  const secrets = await store.read();
  if (secrets === undefined) throw noSecretsToShow({ path: store.path });
  return { secrets, inventory: parseInventory((await world.files.readText(inventoryPath(rack.stateDirectory))) ?? '') };
}
