import { startLargeSite } from '../sim/site/start-large-site.ts';

/** Makes a pipe a wide terminal for the program that it is loaded into. */
const terminal = `data:text/javascript,Object.assign(process.stdout,{isTTY:true,columns:200,rows:50});process.env.TERM='xterm-256color';process.env.NODE_ENV='production'`;

/** Seconds that the install of a simulated rack takes with the screen and with plain lines: the mean of two runs each, in turns. */
export async function measureInstalls(machines: number): Promise<Record<'screen' | 'lines', number>> {
  const took = { screen: 0, lines: 0 };
  for (const face of ['screen', 'lines', 'lines', 'screen'] as const) {
    const site = await startLargeSite({
      machines,
      speed: 1,
      isRealTime: true,
      launch: [process.execPath, '--import', terminal],
    });
    const begun = performance.now();
    const { exitCode, out } = await site.run(['up', 'rack.yaml', '--yes', ...(face === 'lines' ? ['--no-tui'] : [])], {
      isPlain: true,
    });
    took[face] += (performance.now() - begun) / 2000;
    await site.close();
    if (exitCode !== 0 || out.includes('LANE') !== (face === 'screen'))
      throw new Error(`no install with ${face}: ${out.slice(-500)}`);
  }
  return took;
}
