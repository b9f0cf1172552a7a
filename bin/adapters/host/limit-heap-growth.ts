/** Setting a V8 flag invalidates the compile cache, which short commands depend on, so they finish first. */
const afterMillis = 2000;

/**
 * Makes V8 collect garbage once the heap has grown by 50%. With plenty of memory V8 otherwise waits for fourfold
 * growth, which is hundreds of megabytes for a thousand machines.
 */
export function limitHeapGrowth(): void {
  setTimeout(() => {
    // Flush first: a cache written under the new flags would be unusable at the next start.
    process.getBuiltinModule('node:module').flushCompileCache();
    process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=50 --expose-gc');
    // The current heap limit was computed with the old setting; only a collection recomputes it.
    process.getBuiltinModule('node:vm').runInNewContext('gc()');
  }, afterMillis).unref();
}
