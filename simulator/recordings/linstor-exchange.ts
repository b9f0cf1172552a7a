import exchanges from './linstor-answers.json' with { type: 'json' };

/** One request to a real LINSTOR controller, and its response. */
interface LinstorExchange {
  readonly name: string;
  readonly request?: object;
  /** 200 when omitted. */
  readonly status?: number;
  readonly answer: unknown;
}

/** Finds a recorded exchange by name. `test/recorded/storage/README.md` describes the recordings. */
export function linstorExchange(name: string): LinstorExchange {
  const found = (exchanges as readonly LinstorExchange[]).find((exchange) => exchange.name === name);
  if (found === undefined) throw new Error(`no LINSTOR response named ${name} was recorded`);
  return found;
}
