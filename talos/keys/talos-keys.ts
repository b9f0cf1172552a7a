/** Client credentials for the API of a configured machine, as PEM. `key` keeps the Talos PEM label. */
export interface TalosKeys {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}
