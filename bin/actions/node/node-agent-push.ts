import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { parseReference, pushImage } from '../../../installer/index.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { registryLogin } from '../../session/registry-login.ts';
import type { World } from '../../session/world.ts';

const nodeAgentUnset = defineFault<{ path: string }>('bin/node-agent-unset', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `${path} does not set nodeAgent`,
  state: () => 'Nothing was pushed.',
  remedy: () => 'Set nodeAgent to a name in your registry, such as registry.lab/rackwright/node-agent:0.2.0.',
});

export interface NodeAgentPushFlags {
  readonly image?: string;
  readonly insecure: boolean;
}

/** Releases have the image beside the folder of the bundle. */
const installedImage = (): string => fileURLToPath(new URL('../node-agent', import.meta.url));

export const nodeAgentPush = (path: string, { image, insecure }: NodeAgentPushFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { nodeAgent } = (await loadRack(path, { needsState: false }, world)).rackFile.spec;
    if (nodeAgent === undefined) throw nodeAgentUnset({ path });
    const { host, repository, version } = parseReference(nodeAgent);
    const url = `oci://${host}/${repository}`;
    const folder = image === undefined ? installedImage() : resolve(world.workingDirectory, image);
    const push = { folder, url, version, insecure, login: await registryLogin(url, world) };
    const { digest, result } = await pushImage(push, world, new AbortController().signal);
    printLines(world, [`${nodeAgent} (${digest}): ${result}.`]);
    return 0;
  });
