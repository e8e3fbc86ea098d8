/**
 * The election rules of a topic, and the elections that the controller starts by itself. See
 * `partitionChange.ts` for the election in a single partition.
 */
import type { ControllerState } from './controller.ts';
import { hasElrState, type PartitionRegistration, type TopicImage, topicResource } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { changePartition, type ElectionRules, noLeader } from './partitionChange.ts';

/** The maximum number of elections per round, as in Kafka. */
export const maxElections = 1_000;

/**
 * Builds the election rules from a topic's configs and the broker states. Unclean elections are allowed if
 * `unclean.leader.election.enable` is set.
 * @param mayLead returns true if a broker may be a leader. Pass it when a broker's state is changing and the
 * image does not show the change yet.
 */
export function electionRules(
  state: ControllerState,
  topic: TopicImage,
  mayLead = (brokerId: number): boolean => state.image.mayLead(brokerId),
): ElectionRules {
  const election = allowsUncleanElection(state, topic) ? 'unclean' : 'online';
  return { mayLead, election, minIsr: effectiveMinIsr(state, topic) };
}

export function allowsUncleanElection({ image, configs }: ControllerState, topic: TopicImage): boolean {
  const overrides = image.getConfigs(topicResource, topic.name);
  return configs.topicBoolean(overrides, 'unclean.leader.election.enable');
}

/**
 * Elects leaders for leaderless partitions of topics that allow unclean elections. Runs periodically and
 * after `unclean.leader.election.enable` changes.
 */
export function electUncleanLeaders(state: ControllerState): MetadataRecord[] {
  return electWhere(
    state,
    ({ leader }) => leader === noLeader,
    (topic) => (allowsUncleanElection(state, topic) ? electionRules(state, topic) : undefined),
  );
}

/** Moves each leadership back to the first assigned replica, if that replica is able to lead. */
export function electPreferredLeaders(state: ControllerState): MetadataRecord[] {
  return electWhere(
    state,
    ({ leader, replicas }) => leader !== replicas[0],
    (topic) => ({ ...electionRules(state, topic), election: 'preferred' }),
  );
}

/**
 * Returns the ClearElr records for a change of `min.insync.replicas`. They clear the eligible leader replicas
 * (ELR), because a replica that was eligible under the old value may lack records that are committed under
 * the new value. As in Kafka, a leaderless partition then needs an unclean election.
 */
export function clearElrRecords(
  { image }: ControllerState,
  changes: readonly MetadataRecord[],
): MetadataRecord[] {
  return changes.flatMap((record): MetadataRecord[] => {
    if (record.type !== 'Config' || record.value.name !== 'min.insync.replicas') return [];
    const topicName = record.value.resourceType === topicResource ? record.value.resourceName : '';
    const topics = [...image.topicsById.values()].filter(
      ({ name }) => topicName === '' || topicName === name,
    );
    const hasElr = topics.some(({ partitions }) => partitions.some(hasElrState));
    return hasElr ? [{ type: 'ClearElr', value: { topicName } }] : [];
  });
}

/** @param rulesFor returns undefined if the topic does not allow the election */
function electWhere(
  state: ControllerState,
  needsElection: (partition: PartitionRegistration) => boolean,
  rulesFor: (topic: TopicImage) => ElectionRules | undefined,
): MetadataRecord[] {
  const records: MetadataRecord[] = [];
  for (const topic of state.image.topicsById.values()) {
    // This runs periodically for all topics, so resolve a topic's configs only if they are needed.
    const rules = topic.partitions.some(needsElection) ? rulesFor(topic) : undefined;
    if (rules === undefined) continue;
    for (const [partitionId, partition] of topic.partitions.entries()) {
      if (records.length >= maxElections) return records;
      if (!needsElection(partition)) continue;
      const change = changePartition({ topicId: topic.id, partitionId }, partition, rules);
      if (change !== undefined) records.push({ type: 'PartitionChange', value: change });
    }
  }
  return records;
}

/** Returns `min.insync.replicas`, capped at the replica count of the topic's first partition. */
function effectiveMinIsr({ image, configs }: ControllerState, topic: TopicImage): number {
  const minIsr = configs.topicNumber(image.getConfigs(topicResource, topic.name), 'min.insync.replicas');
  return Math.min(minIsr, topic.partitions[0]?.replicas.length ?? minIsr);
}
