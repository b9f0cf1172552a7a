import { defineFault } from '../../../../core/fault.ts';
import type { TalosClient } from '../../../../talos/index.ts';

const otherPlatform = defineFault<{ name: string; image: string; runs: string }>('agent/installer-of-other-platform', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, image, runs }) => `${name} runs on the Talos platform ${runs}, but ${image} is built for another`,
  state: ({ name }) => `${name} was not changed. It could lose the network configuration that its platform provides.`,
  remedy: ({ runs }) => `Set talos.installer to the Image Factory's ${runs}-installer image of the same schematic.`,
});

/**
 * Checks that an Image Factory installer is built for the platform that the machine runs. One without a platform in its
 * name is for `metal`. Other names do not tell. Fault `agent/installer-of-other-platform`.
 */
export async function ensureSamePlatform(
  { name, image }: { readonly name: string; readonly image: string },
  client: Pick<TalosClient, 'version'>,
  signal: AbortSignal,
): Promise<void> {
  const found = /\/(?:([a-zA-Z-]+)-)?installer(?:-secureboot)?\/[0-9a-f]{64}:/.exec(image);
  if (found === null) return;
  const { platform: runs } = await client.version({ signal });
  const isSame = runs.toLowerCase() === (found[1] ?? 'metal').toLowerCase();
  if (runs !== '' && !isSame) throw otherPlatform({ name, image, runs });
}
