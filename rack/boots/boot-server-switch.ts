import { faultFrom } from '../../core/fault.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/** Starts the boot server of a run at most once, when it is first needed. */
export interface BootServerSwitch {
  /** Faults: those of `serveRack`. */
  readonly start: () => Promise<void>;
  /** Starts it if this host can. Returns why it cannot. */
  readonly tryStart: () => Promise<string | undefined>;
  readonly stop: () => Promise<void>;
}

export function bootServerSwitch(serve: () => Promise<{ close(): Promise<void> }>): BootServerSwitch {
  let serving: ReturnType<typeof serve> | undefined;
  const start = async () => {
    serving ??= serve();
    await serving.catch((thrown: unknown) => {
      serving = undefined;
      throw thrown;
    });
  };
  return {
    start,
    tryStart: () =>
      start().then(
        () => undefined,
        (thrown: unknown) => {
          const fault = faultFrom(thrown);
          if (fault.kind === 'bug') throw fault;
          return fault.message;
        },
      ),
    async stop() {
      const server = await serving?.catch(() => undefined);
      serving = undefined;
      await server?.close();
    },
  };
}

/** Whether installed machines get a DHCP lease or an instruction to boot from disk from the boot server. */
export const servesInstalledMachines = ({ boot, machines }: Pick<RackSpec, 'boot' | 'machines'>): boolean =>
  boot.dhcp === 'full' ||
  [boot, ...machines.map((machine) => machine.boot)].some((one) => (one?.localDisk ?? 'silence') !== 'silence');
