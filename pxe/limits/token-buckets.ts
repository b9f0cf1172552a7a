import type { Millis } from '../../core/values/millis.ts';
import { RecentMap } from './recent-map.ts';

/** A burst size and a sustained rate. */
export interface Rate {
  readonly burst: number;
  readonly perSecond: number;
}

export class TokenBucket {
  readonly #rate: Rate;
  #tokens: number;
  #filledAt: Millis;

  constructor(rate: Rate, now: Millis) {
    this.#rate = rate;
    this.#tokens = rate.burst;
    this.#filledAt = now;
  }

  /** Takes a token if one is available. `now` must be monotonic. */
  take(now: Millis): boolean {
    const { burst, perSecond } = this.#rate;
    this.#tokens = Math.min(burst, this.#tokens + ((now - this.#filledAt) / 1000) * perSecond);
    this.#filledAt = now;
    if (this.#tokens < 1) return false;
    this.#tokens -= 1;
    return true;
  }
}

/**
 * One token bucket per key, for at least the latest `capacity` keys. An evicted key gets a full bucket again; the
 * per-port limit covers floods of new keys.
 */
export class TokenBuckets<Key> {
  readonly #rate: Rate;
  readonly #buckets: RecentMap<Key, TokenBucket>;

  constructor(rate: Rate, capacity = 8192) {
    this.#rate = rate;
    this.#buckets = new RecentMap(capacity);
  }

  take(key: Key, now: Millis): boolean {
    let bucket = this.#buckets.get(key);
    if (bucket === undefined) {
      bucket = new TokenBucket(this.#rate, now);
      this.#buckets.set(key, bucket);
    }
    return bucket.take(now);
  }
}
