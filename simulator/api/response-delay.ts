import type { Millis } from '../../core/values/millis.ts';

/** Returns how long an overloaded machine takes to start on a Talos API call, such as `EtcdStatus`. */
export type ResponseDelay = (method: string) => Millis;
