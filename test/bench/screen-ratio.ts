import { startLargeTestRack } from '../sim/harness/start-large-test-rack.ts';

/** Preloaded into a program to make its stdout look like a wide terminal. */
const terminal = `data:text/javascript,Object.assign(process.stdout,{isTTY:true,columns:200,rows:50});process.env.TERM='xterm-256color';process.env.NODE_ENV='production'`;

/** Run-to-run variation exceeds the goal's margin. This order cancels out a host that speeds up or slows down. */
const turns = ['screen', 'lines', 'lines', 'screen', 'lines', 'screen', 'screen', 'lines'] as const;

/** Seconds to install a simulated rack with the TUI and with plain output, each the mean of four runs. */
export async function measureInstalls(machines: number): Promise<Record<'screen' | 'lines', number>> {
  const took = { screen: 0, lines: 0 };
  for (const renderer of turns) {
    const testRack = await startLargeTestRack({
      machines,
      speed: 1,
      isRealTime: true,
      launch: [process.execPath, '--import', terminal],
    });
    const startedAt = performance.now();
    const { exitCode, out } = await testRack.run(
      ['up', 'rack.yaml', '--yes', ...(renderer === 'lines' ? ['--no-tui'] : [])],
      {
        isPlain: true,
      },
    );
    const seconds = (performance.now() - startedAt) / 1000;
    console.log(`  install with ${renderer}: ${seconds.toFixed(1)} s`);
    took[renderer] += (2 * seconds) / turns.length;
    await testRack.close();
    if (exitCode !== 0 || out.includes('ELAPSED') !== (renderer === 'screen'))
      throw new Error(`install with ${renderer} failed: ${out.slice(-500)}`);
  }
  return took;
}
