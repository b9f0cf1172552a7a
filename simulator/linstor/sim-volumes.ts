/** Number of polls for which a new replica is reported as syncing. */
const pollsToSync = 4;

/**
 * Replica placement of the simulated volumes. Evacuation follows the LINSTOR user guide, because no successful one was
 * recorded.
 */
export class SimVolumes {
  /** Replica nodes by volume name. */
  readonly copies = new Map<string, readonly string[]>();
  readonly ordered = new Map<string, { readonly pool: string; readonly count: number }>();
  /** Diskless replicas by `VOLUME NODE`: intentionally (`client`) or after a disk error (`detached`). */
  readonly withoutDisk = new Map<string, 'client' | 'detached'>();
  readonly evacuated = new Set<string>();
  #filling: { readonly volume: string; readonly from: string; readonly to: string; looks: number }[] = [];

  make(volume: string, pool: string, nodes: readonly string[]): void {
    this.copies.set(volume, nodes);
    this.ordered.set(volume, { pool, count: nodes.length });
  }

  /** Adds a replica on a node, or reattaches its disk. */
  fill(volume: string, to: string): undefined {
    this.withoutDisk.delete(`${volume} ${to}`);
    this.copies.set(volume, [...new Set([...(this.copies.get(volume) ?? []), to])]);
    this.#filling.push({ volume, from: '', to, looks: 0 });
  }

  uses(node: string, pool: string): boolean {
    return [...this.copies].some(([volume, nodes]) => nodes.includes(node) && this.#poolOf(volume, node) === pool);
  }

  #poolOf(volume: string, node: string): string | undefined {
    return this.withoutDisk.get(`${volume} ${node}`) === 'client'
      ? 'DfltDisklessStorPool'
      : this.ordered.get(volume)?.pool;
  }

  /**
   * Moves a node's replicas elsewhere; returns false if one has no target. As in LINSTOR, each call adds further
   * replicas.
   */
  evacuate(from: string, pools: readonly string[]): boolean {
    this.evacuated.add(from);
    return [...this.copies].every(([volume, nodes]) => {
      if (!nodes.includes(from)) return true;
      const to = pools.find((one) => !nodes.includes(one));
      if (to === undefined) return false;
      this.copies.set(volume, [...nodes, to]);
      this.#filling.push({ volume, from, to, looks: 0 });
      return true;
    });
  }

  forget(node: string, only?: string): void {
    for (const [volume, nodes] of this.copies)
      if ((only ?? volume) === volume)
        this.copies.set(
          volume,
          nodes.filter((one) => one !== node),
        );
  }

  /** The response to `/v1/view/resources`. Replicas on an offline node have no state. */
  view(isOnline: (node: string) => boolean): object[] {
    for (const move of this.#filling) if (++move.looks > pollsToSync) this.forget(move.from, move.volume);
    this.#filling = this.#filling.filter(({ looks }) => looks <= pollsToSync);
    return [...this.copies].flatMap(([name, nodes]) =>
      nodes.map((node) => {
        const peers = (value: object) =>
          Object.fromEntries(
            nodes.filter((one) => one !== node && isOnline(one) && isOnline(node)).map((one) => [one, value]),
          );
        const isFilling = this.#filling.some(({ volume, to }) => volume === name && to === node);
        const lack = this.withoutDisk.get(`${name} ${node}`);
        const withDisk = isFilling ? 'SyncTarget(17.35%)' : 'UpToDate';
        const state = {
          disk_state: lack === undefined ? withDisk : 'Diskless',
          replication_states: peers({ replication_state: 'Established' }),
        };
        return {
          name,
          node_name: node,
          ...(lack === 'client' && { flags: ['DISKLESS', 'DRBD_DISKLESS'] }),
          layer_object: { type: 'DRBD', drbd: { connections: peers({ connected: true }) } },
          volumes: [
            {
              volume_number: 0,
              storage_pool_name: this.#poolOf(name, node),
              allocated_size_kib: 16_384,
              ...(isOnline(node) && { state }),
            },
          ],
        };
      }),
    );
  }
}
