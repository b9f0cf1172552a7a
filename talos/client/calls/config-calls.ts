import { durationFromMs } from '@bufbuild/protobuf/wkt';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { redactorFor } from '../../diff/redact-config.ts';
import { MachineService, ApplyConfigurationRequest_Mode as Mode } from '../../gen/machine/machine_pb.ts';
import type { TalosKeys } from '../../keys/talos-keys.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import { callUnary, ensureUnary } from '../../wire/grpc-call.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';
import { talosInvalidResponse, talosRefused } from '../../wire/talos-faults.ts';
import { enumName } from '../resources/enum-name.ts';

/**
 * Talos apply modes. Talos 1.14 does not support REBOOT on a configured machine. TRY reverts the config after a
 * timeout; it is refused in maintenance mode, where it would install Talos and then discard the config.
 */
export type ApplyMode = keyof typeof Mode;

export interface ApplyRequest {
  readonly config: string;
  readonly mode: ApplyMode;
  /** Reports what would happen without changing anything. */
  readonly dryRun?: boolean;
  /** Timeout for TRY. Defaults to one minute. */
  readonly tryFor?: Millis;
}

export interface ApplyResult {
  /** The mode that Talos used. In maintenance mode, REBOOT and AUTO become NO_REBOOT. */
  readonly mode: ApplyMode;
  /** The message from Talos; for a dry run, the diff. It may quote secrets from the live config, so never record it. */
  readonly details: string;
  readonly warnings: readonly string[];
}

export interface ConfigCalls {
  /** Resolves when Talos has accepted the config, which is long before it takes effect. */
  applyConfiguration(request: ApplyRequest, options?: CallOptions): Promise<ApplyResult>;
  /** Issues a new client certificate on a control plane. */
  generateClientKeys(
    request: { roles: readonly string[]; lifetime: Millis },
    options?: CallOptions,
  ): Promise<TalosKeys>;
  /** Writes a META key (at most 255). Keys 12 to 14 are reserved for users. */
  metaWrite(entry: { key: number; value: string }, options?: CallOptions): Promise<void>;
  /** Also succeeds if the key does not exist. */
  metaDelete(key: number, options?: CallOptions): Promise<void>;
}

export function configCalls(channel: GrpcChannel, { isMaintenance }: { isMaintenance: boolean }): ConfigCalls {
  const { at } = channel;
  const machine = MachineService.method;
  return {
    async applyConfiguration({ config, mode, dryRun = false, tryFor = minutes(1) }, options = {}) {
      if (isMaintenance && mode === 'TRY') {
        const reason = 'in maintenance mode, TRY would install Talos and then discard the config';
        throw talosRefused({ at, call: 'ApplyConfiguration', reason });
      }
      // An established connection would hide that a new firewall rule or CA locks us out.
      if (!dryRun) channel.retire();
      const redact = redactorFor(config);
      const { messages } = await callUnary(
        channel,
        machine.applyConfiguration,
        {
          data: Buffer.from(config, 'utf8'),
          mode: Mode[mode],
          dryRun,
          ...(mode === 'TRY' ? { tryModeTimeout: durationFromMs(tryFor) } : {}),
        },
        { ...options, redact },
      );
      const [applied] = messages;
      if (applied === undefined)
        throw talosInvalidResponse({ at, call: 'ApplyConfiguration', reason: 'the response is empty' });
      return {
        mode: enumName(Mode, applied.mode, { at, call: 'ApplyConfiguration' }),
        details: redact(applied.modeDetails),
        warnings: messages.flatMap(({ warnings }) => warnings.map(redact)),
      };
    },
    async generateClientKeys({ roles, lifetime }, options) {
      const { messages } = await callUnary(
        channel,
        machine.generateClientConfiguration,
        { roles: [...roles], crtTtl: durationFromMs(lifetime) },
        options,
      );
      const [made] = messages;
      if (made === undefined || made.key.length === 0) {
        throw talosInvalidResponse({ at, call: 'GenerateClientConfiguration', reason: 'the response has no key' });
      }
      const text = (bytes: Uint8Array) => Buffer.from(bytes).toString('utf8');
      return { ca: text(made.ca), cert: text(made.crt), key: text(made.key) };
    },
    async metaWrite({ key, value }, options) {
      await callUnary(channel, machine.metaWrite, { key, value: Buffer.from(value, 'utf8') }, options);
    },
    async metaDelete(key, options) {
      await ensureUnary(channel, machine.metaDelete, { key }, options);
    },
  };
}
