/** Supplies the watched group of a shared cluster from the scheduler's snapshot. */
import { hasElapsed } from '../../../base/time/clock.ts';
import type { PartitionOffsets } from '../../../client/model.ts';
import { listFreshOffsets, type PolledGroup } from '../../../services/clusters/live/clusterSnapshot.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';

type Live = Pick<LiveCluster, 'snapshot' | 'describeGroup'>;

const lookupIntervalMs = 15_000;

export class ScheduledGroupSource {
  readonly #live: Live;
  #lookup:
    | { readonly groupId: string; readonly at: number; readonly result: Promise<PolledGroup> }
    | undefined;

  constructor(live: Live) {
    this.#live = live;
  }

  /** Returns the group if the scheduler has read it. */
  find(id: string): PolledGroup | undefined {
    return this.#live.snapshot?.groups.find(
      ({ groupId, failure }) => groupId === id && failure === undefined,
    );
  }

  /**
   * A group that is not in the snapshot may be new or denied. Only a request shows which.
   * @throws {KafkaError}
   */
  async describeGroup(groupId: string, now: number): Promise<PolledGroup> {
    const polled = this.find(groupId);
    if (polled !== undefined) return polled;
    if (this.#lookup?.groupId !== groupId || hasElapsed(lookupIntervalMs, this.#lookup.at, now)) {
      const result = this.#live.describeGroup(groupId).then((group) => ({ ...group, at: now }));
      this.#lookup = { groupId, at: now, result };
    }
    return await this.#lookup.result;
  }

  getOffsets(topics: readonly string[]): readonly PartitionOffsets[] {
    const { snapshot } = this.#live;
    return snapshot === undefined ? [] : listFreshOffsets(snapshot, topics);
  }

  clear(): void {
    this.#lookup = undefined;
  }
}
