/** Waits for a topic that does not exist yet, without creating it. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterService } from '../clusterService.ts';
import { repeatInBackground } from '../connection/inBackground.ts';
import type { TopicInfo } from '../model.ts';

const defaultPollIntervalMs = 1_000;

/**
 * Resolves when every partition of the topic has a leader, or with undefined once `shouldWait` returns false.
 */
export async function awaitTopic(
  service: Pick<ClusterService, 'metadata'>,
  name: string,
  shouldWait: () => boolean,
  pollIntervalMs = defaultPollIntervalMs,
): Promise<TopicInfo | undefined> {
  const readMetadata = repeatInBackground(() => service.metadata([name]));
  while (shouldWait()) {
    // Errors are ignored, because the cluster may recover.
    const topics = await readMetadata().then(
      (cluster) => cluster.topics,
      () => [],
    );
    const topic = topics.find((candidate) => candidate.name === name);
    if (topic?.partitions.every(({ leader }) => leader >= 0)) return shouldWait() ? topic : undefined;
    await sleep(pollIntervalMs, undefined, { ref: false });
  }
  return undefined;
}
