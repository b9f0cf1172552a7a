import { type HostPort, hostAndPort } from '../open-channel.ts';

/** How each machine was last reached. */
export class KnownPaths {
  readonly #direct = new Set<string>();
  /** The proxy of each machine that needed one; `undefined` after that proxy failed. */
  readonly #proxies = new Map<string, HostPort | undefined>();
  #lastProxy: HostPort | undefined;

  /** A machine that was dialled once is never proxied: if it stops responding, that is news about the machine. */
  isDirect(target: HostPort): boolean {
    return this.#direct.has(hostAndPort(target));
  }

  noteDirect(target: HostPort): void {
    this.#direct.add(hostAndPort(target));
  }

  wasProxied(target: HostPort): boolean {
    return this.#proxies.has(hostAndPort(target));
  }

  proxyOf(target: HostPort): HostPort | undefined {
    return this.#proxies.get(hostAndPort(target));
  }

  noteProxy(target: HostPort, proxy: HostPort): void {
    this.#proxies.set(hostAndPort(target), proxy);
    this.#lastProxy = proxy;
  }

  forgetProxy(target: HostPort): void {
    if (this.wasProxied(target)) this.#proxies.set(hostAndPort(target), undefined);
  }

  /** The proxy that last reached any machine. */
  get lastProxy(): HostPort | undefined {
    return this.#lastProxy;
  }
}
