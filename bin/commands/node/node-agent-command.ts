import type { NodeAgentPushFlags } from '../../actions/node/node-agent-push.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright node-agent push`: copies the node agent image that ships with Rackwright to a registry. */
export const addNodeAgentCommand: AddCommand = (program, { world, end }) => {
  program
    .command('node-agent')
    .description('Manage the image of the node agent, which does disk work on nodes')
    .command('push')
    .description('Push the node agent image to the registry that nodeAgent in the rack file names')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--image <directory>', 'OCI image layout to push (default: the one installed with Rackwright)')
    .option('--insecure', 'use plain HTTP', false)
    .action(async (path: string, flags: NodeAgentPushFlags) => {
      const { nodeAgentPush } = await import('../../actions/node/node-agent-push.ts');
      end(await nodeAgentPush(path, flags, world));
    });
};
