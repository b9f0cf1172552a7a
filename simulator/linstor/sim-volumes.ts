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
  /** Replicas that are Primary, as `VOLUME NODE`. */
  readonly primaries = new Set<string>();
  /** Disk toggles that a satellite has not finished, by `VOLUME NODE`. */
  readonly toggling = new Map<string, 'ADD' | 'REMOVE'>();
  /** Nodes whose satellite fails every disk toggle, as it does on a dead disk. */
  readonly failingSatellites = new Set<string>();
  readonly evacuated = new Set<string>();
  #filling: { readonly volume: string; readonly from: string; readonly to: string; polls: number }[] = [];

  make(volume: string, pool: string, nodes: readonly string[]): void {
    this.copies.set(volume, nodes);
    this.ordered.set(volume, { pool, count: nodes.length });
  }

  /** Adds a replica on a node, or reattaches its disk. */
  fill(volume: string, to: string): undefined {
    this.withoutDisk.delete(`${volume} ${to}`);
    this.copies.set(volume, [...new Set([...(this.copies.get(volume) ?? []), to])]);
    this.#filling.push({ volume, from: '', to, polls: 0 });
  }

  /** Adds or removes the disk of a replica. Returns the error of LINSTOR 1.32.3, which never accepts a second request. */
  toggleDisk(volume: string, node: string, change: 'ADD' | 'REMOVE'): string | undefined {
    const key = `${volume} ${node}`;
    const pending = this.toggling.get(key);
    if (pending === 'ADD') return 'Addition of disk to resource already requested';
    if (pending === 'REMOVE') return 'Removal of disk from resource already requested';
    const hasDisk = (one: string) => this.withoutDisk.get(`${volume} ${one}`) !== 'client';
    if (hasDisk(node) === (change === 'ADD'))
      return change === 'ADD' ? 'Resource already has disk' : 'Resource already diskless';
    if (change === 'REMOVE' && (this.copies.get(volume) ?? []).filter(hasDisk).length <= 1)
      return 'Cannot remove the disk from the only online resource with a disk';
    this.toggling.set(key, change);
    if (this.failingSatellites.has(node)) return `(${node}) Failed to adjust DRBD resource ${volume}`;
    this.reconnect(node);
    return undefined;
  }

  /** A satellite that connects finishes the disk toggles that are marked on its node. */
  reconnect(node: string): void {
    this.failingSatellites.delete(node);
    for (const [key, change] of this.toggling) {
      const [volume = '', on] = key.split(' ');
      if (on !== node) continue;
      this.toggling.delete(key);
      if (change === 'ADD') this.fill(volume, node);
      else this.withoutDisk.set(key, 'client');
    }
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
      this.#filling.push({ volume, from, to, polls: 0 });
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
    for (const move of this.#filling) if (++move.polls > pollsToSync) this.forget(move.from, move.volume);
    this.#filling = this.#filling.filter(({ polls }) => polls <= pollsToSync);
    return [...this.copies].flatMap(([name, nodes]) =>
      nodes.map((node) => {
        const peers = (value: object) =>
          Object.fromEntries(
            nodes.filter((one) => one !== node && isOnline(one) && isOnline(node)).map((one) => [one, value]),
          );
        const isFilling = this.#filling.some(({ volume, to }) => volume === name && to === node);
        const lack = this.withoutDisk.get(`${name} ${node}`);
        const toggle = this.toggling.get(`${name} ${node}`);
        const flags = [
          ...(lack === 'client' ? ['DISKLESS', 'DRBD_DISKLESS'] : []),
          ...(toggle === undefined ? [] : [`DISK_${toggle}_REQUESTED`]),
        ];
        const withDisk = isFilling ? 'SyncTarget(17.35%)' : 'UpToDate';
        const state = {
          disk_state: lack === undefined ? withDisk : 'Diskless',
          replication_states: peers({ replication_state: 'Established' }),
        };
        return {
          name,
          node_name: node,
          ...(flags.length > 0 && { flags }),
          ...(isOnline(node) && { state: { in_use: this.primaries.has(`${name} ${node}`) } }),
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
