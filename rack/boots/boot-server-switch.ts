import { faultFrom } from '../../core/fault.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/** Starts the boot server of a run at most once, when it is first needed. */
export interface BootServerSwitch {
  /** Faults: those of `serveRack`. */
  readonly start: () => Promise<void>;
  /** Starts it if this host can. Returns why it cannot. */
  readonly tryStart: () => Promise<string | undefined>;
  /**
   * Observes DHCP requests, if this host can, without offering a boot file until `start`. They reveal a machine that is
   * alive at another address.
   */
  readonly listen: () => Promise<void>;
  readonly stop: () => Promise<void>;
}

export function bootServerSwitch(
  serve: (mayAnswer: () => boolean) => Promise<{ close(): Promise<void> }>,
): BootServerSwitch {
  let serving: ReturnType<typeof serve> | undefined;
  let mayAnswer = false;
  const open = async () => {
    serving ??= serve(() => mayAnswer);
    await serving.catch((thrown: unknown) => {
      serving = undefined;
      throw thrown;
    });
  };
  const start = () => {
    mayAnswer = true;
    return open();
  };
  const failureOf = (opening: Promise<void>) =>
    opening.then(
      () => undefined,
      (thrown: unknown) => {
        const fault = faultFrom(thrown);
        if (fault.kind === 'bug') throw fault;
        return fault.message;
      },
    );
  return {
    start,
    tryStart: () => failureOf(start()),
    async listen() {
      await failureOf(open());
    },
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
