/**
 * Builds the cluster summary: the name, broker counts, topics and groups. It is used by the dashboard frame,
 * the part of the page that all views share.
 */

import { isDeepStrictEqual } from 'node:util';
import { assessLists } from '../../client/assessLists.ts';
import type { ClusterInfo, TopicInfo } from '../../client/model.ts';
import { isElectionGroup } from '../../cluster/diagnosis/isElectionGroup.ts';
import { isUserTopic } from '../../formats/naming/derivedTopics.ts';
import type { PolledGroup } from '../../services/clusters/live/clusterSnapshot.ts';
import type { ClusterChoices, ClusterSummary, WatchTarget } from './dashboardProtocol.ts';
import { listGroupTopics } from './groups/groupTopicSnapshot.ts';
import { rankGroups } from './groups/rankGroups.ts';

interface SummaryInput {
  readonly name: string;
  readonly cluster: ClusterInfo;
  readonly groups: readonly PolledGroup[];
  readonly isGroupListPartial?: boolean;
  readonly withoutMajority: boolean;
  readonly topicsAt?: number;
  readonly focusedGroups?: Iterable<string> | undefined;
}

const stoppedSummary: ClusterSummary = {
  status: 'stopped',
  name: '',
  brokers: 0,
  expectedBrokers: 0,
  withoutMajority: false,
  topics: [],
  groups: [],
  staleGroups: [],
  completeness: { topics: 'unavailable', groups: 'unavailable' },
};

/** The groups of an unchanged cluster remain the same array. */
const summaries = new WeakMap<
  SummaryInput['groups'],
  { readonly key: object; readonly summary: ClusterSummary }
>();

export function summarizeConnecting({ selected, all }: ClusterChoices): ClusterSummary {
  return { ...stoppedSummary, status: 'loading', name: all.find(({ id }) => id === selected)?.name ?? '' };
}

/** Returns the summary. `input` is undefined while no cluster is running. */
export function summarizeCluster(input: SummaryInput | undefined): ClusterSummary {
  if (input === undefined) return stoppedSummary;
  const key = { ...input, at: undefined };
  const cached = summaries.get(input.groups);
  if (cached !== undefined && isDeepStrictEqual(cached.key, key)) return cached.summary;
  const summary = buildSummary(input);
  summaries.set(input.groups, { key, summary });
  return summary;
}

function buildSummary(input: SummaryInput): ClusterSummary {
  const { cluster, groups, topicsAt, focusedGroups } = input;
  const reachableBrokerIds = cluster.brokers
    .filter(({ unreachable }) => unreachable !== true)
    .map(({ id }) => id);
  const replicas = cluster.topics.flatMap((topic) =>
    topic.partitions.flatMap((partition) => partition.replicas),
  );
  const ranked = rankGroups(groups.filter((group) => !isElectionGroup(group)));
  const rankedIds = ranked.map((group) => group.groupId);
  let summary: ClusterSummary = {
    status: 'running',
    name: input.name,
    brokers: reachableBrokerIds.length,
    expectedBrokers: new Set([...replicas, ...cluster.brokers.map((broker) => broker.id)]).size,
    withoutMajority: input.withoutMajority,
    topics: visibleTopics(cluster).map((topic) => ({
      name: topic.name,
      id: topic.id,
      partitions: topic.partitions.length,
    })),
    groups: rankedIds.toSorted(),
    completeness: assessLists(cluster, input, groups),
    staleGroups: groups
      .filter(({ isPending }) => isPending !== true)
      .filter(({ lastKnown, coordinator }) => lastKnown === true || !reachableBrokerIds.includes(coordinator))
      .map((group) => group.groupId),
  };
  const temporaryGroups = groups.filter(({ isFolded }) => isFolded).map(({ groupId }) => groupId);
  if (temporaryGroups.length > 0) summary = { ...summary, temporaryGroups };
  if (topicsAt === undefined)
    return { ...summary, defaultGroup: rankedIds[0], readers: ranked.flatMap(listWatchTargets) };
  const focused = new Set(focusedGroups);
  return { ...summary, defaultGroup: rankedIds.find((id) => focused.has(id)), shared: { topicsAt } };
}

function listWatchTargets(group: PolledGroup): readonly WatchTarget[] {
  return listGroupTopics(group).map((topic) => ({ group: group.groupId, topic }));
}

/** Returns the topics sorted by name, without internal ones, which users do not publish to or watch. */
function visibleTopics(cluster: ClusterInfo): readonly TopicInfo[] {
  return cluster.topics.filter(isUserTopic).sort((a, b) => (a.name < b.name ? -1 : 1));
}
