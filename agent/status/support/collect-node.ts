import { buffer } from 'node:stream/consumers';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { readStage } from '../../../talos/index.ts';
import { type Attempt, renderJson, type SupportFile } from './support-file.ts';

const serviceLogLines = 5000;

/** Collects a machine's version, services and logs. A machine that does not respond is asked only once. */
export async function collectNode(
  entry: MachineSpec,
  { talos, attempt, signal }: { talos: ClusterAccess['talos']; attempt: Attempt; signal: AbortSignal },
): Promise<readonly SupportFile[]> {
  const folder = `nodes/${entry.name}`;
  const collected = await attempt(folder, () =>
    talos(entry, async (client) => {
      const stage = await readStage(client, { signal });
      const services = (await attempt(`${folder}/services.json`, () => client.services({ signal }))) ?? [];
      const file = async (name: string, read: () => Promise<string>): Promise<SupportFile[]> => {
        const text = await attempt(`${folder}/${name}`, read);
        return text === undefined ? [] : [[`${folder}/${name}`, text]];
      };
      const textOf = async (chunks: AsyncIterable<Uint8Array>) => (await buffer(chunks)).toString();
      // A service that has never run has no log.
      const started = services.filter(
        ({ state }) => !['Initialized', 'Waiting', 'Preparing', 'Skipped'].includes(state),
      );
      const files = await Promise.all([
        file('version.json', async () => renderJson({ ...(await client.version({ signal })), ...stage })),
        file('dmesg.log', () => textOf(client.dmesg({}, { signal }))),
        ...started.map(({ id: service }) =>
          file(`${service.replaceAll(/[^\w-]/g, '_')}.log`, () =>
            textOf(client.logs({ service, lastLines: serviceLogLines }, { signal })),
          ),
        ),
      ]);
      return [...files.flat(), [`${folder}/services.json`, renderJson(services)] as const];
    }),
  );
  return collected ?? [];
}
