/** Returns the token URL from a WWW-Authenticate challenge: `Bearer realm="…",service="…",scope="…"`. */
export function parseChallenge(challenge = ''): URL | undefined {
  const word = (name: string) => new RegExp(`${name}="([^"]*)"`).exec(challenge)?.[1];
  const url = URL.parse(word('realm') ?? '');
  if (!/^bearer /i.test(challenge) || url === null) return undefined;
  for (const name of ['service', 'scope']) {
    const value = word(name);
    if (value !== undefined) url.searchParams.set(name, value);
  }
  return url;
}

/** Returns the `token` or `access_token` of a token response. */
export function parseToken(text: string): string | undefined {
  try {
    const { token, access_token: other } = JSON.parse(text) as { token?: unknown; access_token?: unknown };
    return [token, other].find((one) => typeof one === 'string');
  } catch {
    return undefined;
  }
}
