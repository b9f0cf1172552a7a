/** Lists the path and type of each value, such as `status.ready` → `boolean`. List items are at `list[]`. */
function typesByPath(value: unknown, path = ''): [string, string][] {
  if (Array.isArray(value)) return [[path, 'list'], ...value.flatMap((one) => typesByPath(one, `${path}[]`))];
  if (typeof value !== 'object' || value === null) return [[path, typeof value]];
  const inner = Object.entries(value).flatMap(([key, one]) => typesByPath(one, path === '' ? key : `${path}.${key}`));
  return path === '' ? inner : [[path, 'object'], ...inner];
}

/**
 * Lists the differences in shape between simulated and recorded values. A field present in every recorded value is
 * required, except in list items. A field present in none is not allowed.
 */
export function shapeDifferences(recorded: readonly unknown[], simulated: readonly unknown[]): string[] {
  const real = recorded.map((one) => new Map(typesByPath(one)));
  const known = new Map(real.flatMap((places) => [...places]));
  const needed = [...known.keys()].filter((path) => !path.includes('[]') && real.every((places) => places.has(path)));
  const differences = simulated.flatMap((one) => {
    const places = new Map(typesByPath(one));
    return [
      ...needed.filter((path) => !places.has(path)).map((path) => `${path} is missing`),
      ...[...places].flatMap(([path, kind]) => {
        const wanted = known.get(path);
        if (wanted === undefined) return [`${path} is made up`];
        return wanted === kind ? [] : [`${path} is a ${kind}, not a ${wanted}`];
      }),
    ];
  });
  return [...new Set(differences)].toSorted();
}
