const host = String.raw`(?:[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?|\[[0-9a-fA-F:]+\])(?::\d+)?`;
const component = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*';
const registry = new RegExp(`^${host}(?:/${component})*$`);
const reference = new RegExp(
  String.raw`^((?:${host}/)?${component}(?:/${component})*)(?::(\w[\w.-]{0,127}))?(?:@(sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128}))?$`,
);

export interface ImageReference {
  readonly repository: string;
  readonly tag: string | undefined;
  readonly digest: string | undefined;
}

/** Parses an OCI image reference. Returns `undefined` if a container runtime would reject it. */
export function parseImageReference(text: string): ImageReference | undefined {
  const [, repository, tag, digest] = reference.exec(text) ?? [];
  return repository === undefined ? undefined : { repository, tag, digest };
}

/** Whether the text is a registry host, with an optional port and path. */
export const isRegistry = (text: string): boolean => registry.test(text);
