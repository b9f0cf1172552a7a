import { blocked, done, type Step, todo } from '../../core/plan/step.ts';
import { minutes } from '../../core/values/millis.ts';
import { secretsLost } from '../../rack/memory/secrets/secrets-faults.ts';

export interface GenerateSecretsDeps {
  /** Whether the encrypted secrets file exists and can be decrypted. */
  readonly exists: (signal: AbortSignal) => Promise<boolean>;
  readonly mint: (signal: AbortSignal) => Promise<void>;
  readonly path: string;
}

/** Generates the cluster secrets once. The file is written atomically, so they are complete or absent. */
export function generateSecrets({ exists, mint, path }: GenerateSecretsDeps): Step {
  return {
    id: 'secrets',
    title: 'Generate cluster secrets (PKI and tokens)',
    after: [],
    timeout: minutes(2),
    once: true,
    async check(past, signal) {
      if (await exists(signal)) return done;
      if (past.confirmed) throw secretsLost({ path });
      return signal.aborted ? blocked('interrupted') : todo('no secrets yet', { untouched: true });
    },
    apply: (_found, signal) => mint(signal),
  };
}
