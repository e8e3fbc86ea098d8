/** Reads `min.insync.replicas` of the picture's topic while that is under-replicated. */
import { fetchMinInsyncReplicas, listIsrShortages } from '../../../client/admin/minInsyncReplicas.ts';
import type { AdminService } from '../../../client/adminService.ts';
import type { TopicInfo } from '../../../client/model.ts';

const maxAgeMs = { local: 3_000, shared: 30_000 };

export class MinIsrReader {
  #minimum: number | 'denied' | undefined;
  /** Infinite while a request is pending. */
  #receivedAt = Number.NEGATIVE_INFINITY;

  /** Returns the last known minimum. It does not wait, because the request's broker can be down. */
  read(
    admin: Pick<AdminService, 'describeTopicConfigs'>,
    topic: TopicInfo,
    isShared: boolean,
    now: () => number,
  ): number | undefined {
    const isDue = now() - this.#receivedAt >= maxAgeMs[isShared ? 'shared' : 'local'];
    if (isDue && !(isShared && this.#isSettled(topic))) {
      this.#receivedAt = Number.POSITIVE_INFINITY;
      void fetchMinInsyncReplicas(admin, topic.name).then((minimum) => {
        this.#minimum = minimum ?? this.#minimum;
        this.#receivedAt = now();
      });
    }
    return this.#minimum === 'denied' ? undefined : this.#minimum;
  }

  /** A shared cluster gets one request, unless writes fail. The usual remedy is then to lower the minimum. */
  #isSettled({ partitions }: TopicInfo): boolean {
    return this.#minimum !== undefined && listIsrShortages(partitions, this.#minimum).length === 0;
  }
}
