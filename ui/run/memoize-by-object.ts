/** Memoizes `derive` per immutable object. Most of a frame's input is unchanged from the previous frame. */
export function memoizeByObject<From extends object, To>(derive: (from: From) => To): (from: From) => To {
  const derived = new WeakMap<From, To>();
  return (from) => {
    const known = derived.get(from);
    if (known !== undefined) return known;
    const fresh = derive(from);
    derived.set(from, fresh);
    return fresh;
  };
}
