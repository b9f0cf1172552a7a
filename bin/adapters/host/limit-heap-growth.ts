/** A flag that is set makes V8 refuse its cache of compiled code, which a short command lives on. */
const afterMillis = 2000;

/**
 * Has garbage collected when the heap has grown by half. On a computer with much memory V8 waits until it is four times as large, which
 * is hundreds of megabytes for a thousand machines.
 */
export function limitHeapGrowth(): void {
  setTimeout(() => {
    // What is written under the new flags no start could use.
    process.getBuiltinModule('node:module').flushCompileCache();
    process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=50 --expose-gc');
    // The next limit was set by the old rule, and only a collection sets it anew.
    process.getBuiltinModule('node:vm').runInNewContext('gc()');
  }, afterMillis).unref();
}
