import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ExitCode } from '../../core/fault.ts';
import { startLinstor } from '../../simulator/linstor/start-linstor.ts';
import type { DemoSession, DemoSettings } from './demo-session.ts';

/** How a scenario talks to the user. */
export interface DemoAudience {
  /** Prints an explanation between commands. */
  readonly narrate: (text: string) => void;
  /** Returns the flags of a command that is shown. `approval` applies only if the user cannot be prompted. */
  readonly flags: (...approval: readonly string[]) => readonly string[];
}

export interface DemoScenario extends DemoSettings {
  play(session: DemoSession, audience: DemoAudience): Promise<ExitCode>;
}

/** The simulated machines share this host's clock, so it does not need to be synchronized. */
const up = ['up', 'rack.yaml', '--override', 'own-clock=the rack is simulated on this computer'];
const approveInstall = ['--yes', '--confirm', 'demo'];
const [oldTalos, newTalos] = ['v1.13.8', 'v1.13.9'];

/** Upgrades and recovery wait for minutes, so they use fewer machines and a much faster clock. */
const small = { speed: 20, size: { controlPlanes: 3, workers: 1 } };

const install: DemoScenario = {
  speed: 3,
  async play(session, { narrate, flags }) {
    await session.writeRackFile(newTalos, ['node-1', 'node-3']);
    const installed = await session.run([...up, ...flags(...approveInstall)]);
    if (installed !== 0) return installed;
    await startLinstor(await readFile(join(session.folder, 'demo.kubeconfig'), 'utf8'));
    narrate('\nA simulated LINSTOR is running. Creating storage pools on two empty disks and testing a volume.\n');
    return session.run(['storage', 'apply', 'rack.yaml', ...flags('--yes')]);
  },
};

const upgrade: DemoScenario = {
  ...small,
  async play(session, { narrate, flags }) {
    narrate(`Installing Talos ${oldTalos} on four simulated machines before upgrading them.\n`);
    const installed = await installQuietly(session, oldTalos);
    if (installed !== 0) return installed;
    await session.writeRackFile(newTalos);
    narrate(`The rack file now specifies ${newTalos}. The simulated clock runs at ${small.speed}x speed.\n`);
    return session.run(['upgrade', 'rack.yaml', ...flags('--yes')]);
  },
};

const recover: DemoScenario = {
  ...small,
  async play(session, { narrate, flags }) {
    narrate('Installing four simulated machines before one of them fails.\n');
    const installed = await installQuietly(session, newTalos);
    if (installed !== 0) return installed;
    await session.rack.machine('cp-2').powerOff();
    narrate(`Control plane cp-2 has failed for good. The simulated clock runs at ${small.speed}x speed.\n`);
    return session.run(['recover', 'rack.yaml', ...flags('--yes', '--confirm', 'cp-2')]);
  },
};

async function installQuietly(session: DemoSession, talosVersion: string): Promise<ExitCode> {
  await session.writeRackFile(talosVersion);
  return session.run([...up, ...approveInstall, '--quiet']);
}

export const demoScenarios = { install, upgrade, recover } as const;
