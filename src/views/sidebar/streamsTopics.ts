/**
 * Recognizes the changelog and repartition topics of Kafka Streams, and folds them under one row per
 * application. Streams names them `<application.id>-<name>-<suffix>`. The suffix alone proves nothing, so the
 * prefix must also be the ID of a known Streams application.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { GroupDetail, TopicInfo } from '../../client/model.ts';
import { joinLabels } from './labels.ts';
import { shortenRows } from './shortenRows.ts';
import type { TreeNode } from './tree.ts';
import type { TreeViewOptions } from './viewOptions.ts';

/** The application ID of each topic that Kafka Streams created, by topic name. */
export type StreamsTopics = ReadonlyMap<string, string>;

/** The last form belongs to foreign-key joins. */
const streamsSuffix = /-(?:changelog|repartition|subscription-(?:registration|response)(?:-\d+)?-topic)$/i;
/** Streams names an unnamed operator like `KSTREAM-JOINTHIS-0000000004`. */
const generatedOperator = /-(?:KSTREAM|KTABLE|COGROUPKSTREAM)-[A-Z-]+-\d{10}/;
/** The store of an unnamed table is called `<source topic>-STATE-STORE-0000000000`. */
const generatedStore = /-STATE-STORE-\d{10}/;

/**
 * @param previous The last result for this cluster. The group of a stopped application looks like any other
 * group, so its topics would otherwise unfold.
 */
export function findStreamsTopics(
  topics: readonly TopicInfo[],
  groups: readonly GroupDetail[],
  previous: StreamsTopics = new Map(),
): StreamsTopics {
  const groupsById = new Map(groups.map((group) => [group.groupId, group]));
  const candidates = topics.map(({ name }) => name).filter((name) => streamsSuffix.test(name));
  const applications = new Set(groups.filter(isStreamsGroup).map(({ groupId }) => groupId));
  for (const name of candidates) {
    const prefixes = listPrefixes(name);
    const application = generatedOperator.test(name)
      ? name.slice(0, name.search(generatedOperator))
      : generatedStore.test(name) && prefixes.find((prefix) => groupsById.has(prefix));
    if (application) applications.add(application);
  }
  const result = new Map<string, string>();
  for (const name of candidates) {
    const application = listPrefixes(name).find((prefix) => applications.has(prefix)) ?? previous.get(name);
    if (application !== undefined && mayOwn(groupsById.get(application), name)) result.set(name, application);
  }
  return result;
}

/** A classic group does not report its assignor during a rebalance, so the client IDs are checked too. */
function isStreamsGroup({ type, protocol, members }: GroupDetail): boolean {
  return (
    type === 'streams' ||
    protocol === 'stream' ||
    members.some(({ clientId }) => /-StreamThread-\d+-consumer$/.test(clientId))
  );
}

/** Returns the possible application IDs, longest first, because one ID can be a prefix of another. */
function listPrefixes(topic: string): readonly string[] {
  const stem = topic.replace(streamsSuffix, '');
  return [...stem.matchAll(/-/g)].map(({ index }) => stem.slice(0, index)).reverse();
}

/** Returns false if the group reports a topology (KIP-1071) in which the topic is not internal. */
function mayOwn(group: GroupDetail | undefined, topic: string): boolean {
  const topology = group?.topology ?? [];
  return (
    topology.length === 0 ||
    topology.some((part) => part.changelogTopics.includes(topic) || part.repartitionTopics.includes(topic))
  );
}

/**
 * Moves the rows of Streams topics under application rows, which follow the other topics. Pinned topics and
 * the matches of a filter are not folded, because the user wants to see them.
 */
export function foldStreamsTopics(
  topicRows: readonly TreeNode[],
  streamsTopics: StreamsTopics,
  { filter, pinned }: TreeViewOptions,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (filter.trim() !== '') return topicRows;
  const unfolded: TreeNode[] = [];
  const folded = new Map<string, TreeNode[]>();
  for (const row of topicRows) {
    const { topic = '' } = row.target;
    const application = pinned.has(topic) ? undefined : streamsTopics.get(topic);
    if (application === undefined) unfolded.push(row);
    else if (folded.has(application)) folded.get(application)?.push(row);
    else folded.set(application, [row]);
  }
  return [...unfolded, ...[...folded].map(([application, rows]) => applicationNode(application, rows, l10n))];
}

function applicationNode(
  application: string,
  rows: readonly TreeNode[],
  l10n: FormattingLocalizer,
): TreeNode {
  const description = l10n.t('Streams topics: {0}', l10n.count(rows.length));
  return {
    id: `streams ${application}`,
    target: {},
    view: {
      label: application,
      description,
      tooltip: l10n.t(
        'The changelog and repartition topics of the Kafka Streams application {0}.',
        application,
      ),
      icon: 'type-hierarchy-sub',
      context: 'streamsApplication',
      collapsible: 'collapsed',
      accessibilityLabel: joinLabels([application, description]),
    },
    children: shortenRows(rows, 'tree', `${application}-`),
  };
}
