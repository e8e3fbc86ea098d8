/** Waits for the topic of a CONSUMER block, and decides where the consumer then starts. */
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { awaitTopic } from '../../client/consume/awaitTopic.ts';
import type { ConsumerPlan } from '../../formats/kafkaFile/plan.ts';
import { checkPartitionsExist } from './preconditions.ts';

interface WaitOptions {
  /** False if the caller has no current list of topics, because the cluster was unreachable. */
  readonly isKnownMissing: boolean;
  readonly l10n: Localizer;
  readonly pollIntervalMs?: number;
  shouldWait(): boolean;
  /** Called once, as soon as a response of the cluster lacks the topic. */
  onMissing?(): Promise<void>;
  /** Called for the first failed request of each outage. */
  onError?(error: unknown): void;
}

/** Returns undefined once `shouldWait` returns false. */
export async function awaitConsumerTopic(
  service: Pick<ClusterService, 'metadata'>,
  plan: ConsumerPlan,
  { isKnownMissing, l10n, shouldWait, onMissing, onError, pollIntervalMs }: WaitOptions,
): Promise<
  { readonly plan: ConsumerPlan; readonly isNew: boolean } | { readonly failure: string } | undefined
> {
  let isNew = isKnownMissing;
  let isFailing = false;
  if (isKnownMissing) await onMissing?.();
  const metadata: ClusterService['metadata'] = async (names) => {
    const cluster = await service.metadata(names).catch((error: unknown) => {
      if (!isFailing && shouldWait()) onError?.(error);
      isFailing = true;
      throw error;
    });
    isFailing = false;
    if (!isNew && !cluster.topics.some(({ name }) => name === plan.topic.text)) {
      isNew = true;
      await onMissing?.();
    }
    return cluster;
  };
  const topic = await awaitTopic({ metadata }, plan.topic.text, shouldWait, pollIntervalMs);
  if (topic === undefined) return undefined;
  const failure = checkPartitionsExist(plan.partitions, topic, l10n);
  if (failure !== undefined) return { failure };
  // All messages of a new topic were written after the consumer started.
  return { plan: isNew ? { ...plan, from: 'earliest' } : plan, isNew };
}
