import { apiVersionOf, builtInKinds, type KindInfo } from '../kubernetes/objects/kube-kinds.ts';

/** The kinds that an API server serves: built-in kinds and those added by CRDs. */
export class ServedKinds {
  readonly #definitions = new Map<string, readonly KindInfo[]>();
  #all: readonly KindInfo[] = [];
  #byName: ReadonlyMap<string, KindInfo> = new Map();

  constructor() {
    this.#learn();
  }

  get all(): readonly KindInfo[] {
    return this.#all;
  }

  find(apiVersion: string, kind: string): KindInfo | undefined {
    return this.#byName.get(`${apiVersion}/${kind}`);
  }

  /** The kinds of the named CRD; `undefined` while they are not served. */
  of(definition: string): readonly KindInfo[] | undefined {
    return this.#definitions.get(definition);
  }

  serve(definition: string, kinds: readonly KindInfo[]): void {
    this.#definitions.set(definition, kinds);
    this.#learn();
  }

  end(definition: string): void {
    if (this.#definitions.delete(definition)) this.#learn();
  }

  #learn(): void {
    this.#all = [...builtInKinds, ...[...this.#definitions.values()].flat()];
    // If two kinds have the same name, the first wins.
    this.#byName = new Map(this.#all.toReversed().map((kind) => [`${apiVersionOf(kind)}/${kind.kind}`, kind]));
  }
}
