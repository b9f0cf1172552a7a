import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { parseTalosconfig, schematicId, type TalosKeys } from '../../../talos/index.ts';
import { observeTalos } from '../../../talos/testing/observe-talos.ts';
import { mentioning } from '../../fakes/mentions.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { startTestRack } from '../harness/start-test-rack.ts';

const size = { controlPlanes: 1, workers: 1 };
const schematic = { customization: { systemExtensions: { officialExtensions: ['siderolabs/drbd'] } } };

/** A nonexistent Image Factory, so that no image is requested from outside this computer. */
const talos = { version: 'v1.13.9', factory: 'factory.invalid', schematic };
const withPatch = (text: string, value: string): string =>
  stringify({
    ...(parse(text) as object),
    talos,
    patches: { all: [{ inline: { machine: { env: { GREETING: value } } } }] },
  });

describe('rackwright up with a schematic and patches', () => {
  it('rejects a patch that changed during the install, and ends with machines that run the schematic', async () => {
    const testRack = await startTestRack({
      number: 136,
      speed: 20,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => withPatch(resizeRackFile(text, size), 'hello'),
    });
    try {
      const killed = await testRack.up(undefined, {
        onEvent: (event, _, kill) => {
          if (event.type === 'step.done' && event.step === 'install/cp-1') kill();
        },
      });
      expectExit(killed, 'SIGKILL');

      await testRack.changeFile((text) => withPatch(text, 'good morning'));
      const refused = await testRack.up();
      expectExit(refused, 3);
      expect(refused.events.at(-1)).toMatchObject({
        type: 'run.finished',
        fault: {
          code: 'installer/settings-changed',
          title: mentioning('machines.cp-1.patches.all'),
        },
      });

      await testRack.changeFile((text) => withPatch(text, 'hello'));
      expectExit(await testRack.up(), 0);
      const [context] = parseTalosconfig((await testRack.file('demo.talosconfig')).text).contexts;
      const { machines } = parse((await testRack.file('rack.yaml')).text) as { machines: { address: string }[] };
      for (const { address } of machines) {
        const { image } = await observeTalos({ address, keys: context?.keys as TalosKeys });
        expect([address, image?.schematic]).toEqual([address, schematicId(schematic)]);
      }
    } finally {
      await testRack.close();
    }
  });
});
