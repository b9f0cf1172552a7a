/**
 * How long a test waits for anything, in milliseconds. It only ends a hang: no test measures speed with it, and a busy
 * computer stays far below it.
 */
export const hangLimit = 10 * 60_000;

/** The environment of a Rackwright child process in real time whose requests are all answered. */
export const patientEnvironment = { RACKWRIGHT_TIMEOUT: `${hangLimit / 1000}s` } as const;
