/** Selects the topics and groups of a shared cluster that concern the user. */

import { getValue } from '../../../analysis/workspace/model/fact.ts';
import type { WorkspaceModel } from '../../../analysis/workspace/model/workspaceModel.ts';
import { matchesPattern } from '../../../base/text/wildcard.ts';
import type { GroupDetail, TopicInfo } from '../../../client/model.ts';
import { findDerivedTopics, removeFailureSuffix } from '../../../formats/naming/derivedTopics.ts';

export interface FocusSettings {
  readonly pinned: readonly string[];
  /** Names of topics and groups, in which `*` matches any characters. */
  readonly patterns: readonly string[];
}

/** The names in the code, sorted and unique. */
export interface WorkspaceFocus {
  readonly topics: readonly string[];
  readonly groups: readonly string[];
}

/** Contains only topics and groups that exist. */
export interface FocusSelection {
  /** Includes their retry, dead-letter and Kafka Streams topics. */
  readonly topics: ReadonlySet<string>;
  /** The groups of the workspace, and those that match a pattern. */
  readonly ownGroups: ReadonlySet<string>;
  /** `ownGroups`, and all other groups that read one of the topics. */
  readonly groups: ReadonlySet<string>;
  /** True if the views start with the focus alone. On a small cluster, that requires a pattern. */
  readonly isNarrowed: boolean;
  /** Excludes internal topics. */
  readonly outsideTopicCount: number;
  readonly outsideGroupCount: number;
}

/** The number of topics, or of groups, that a view of a remote cluster shows at a time. */
export const remotePageSize = 100;

export function selectFocus(
  allTopics: readonly TopicInfo[],
  allGroups: readonly GroupDetail[],
  { pinned, patterns }: FocusSettings,
  code: WorkspaceFocus,
): FocusSelection {
  const matches = (name: string): boolean => patterns.some((pattern) => matchesPattern(pattern, name));
  const groupIds = allGroups.map(({ groupId }) => groupId);
  const codeGroups = new Set(code.groups);
  const ownGroups = new Set(
    groupIds.filter((id) => codeGroups.has(id) || codeGroups.has(removeFailureSuffix(id)) || matches(id)),
  );
  const named = new Set([...pinned, ...code.topics]);
  const names = allTopics.filter(({ internal }) => !internal).map(({ name }) => name);
  const topics = new Set(names.filter((name) => named.has(name) || matches(name)));
  for (const [name, { kind, owner }] of findDerivedTopics(new Set(names), new Set(groupIds))) {
    if ((kind === 'streams' ? ownGroups : topics).has(owner)) topics.add(name);
  }
  const readers = allGroups.filter(({ partitions }) => partitions.some(({ topic }) => topics.has(topic)));
  const groups = new Set([...ownGroups, ...readers.map(({ groupId }) => groupId)]);
  const isEmpty = topics.size + groups.size === 0;
  const isLarge = Math.max(names.length, groupIds.length) > remotePageSize;
  return {
    topics,
    ownGroups,
    groups,
    isNarrowed: !isEmpty && (isLarge || patterns.length > 0),
    outsideTopicCount: names.length - topics.size,
    outsideGroupCount: groupIds.length - groups.size,
  };
}

export function toWorkspaceFocus(model: WorkspaceModel): WorkspaceFocus {
  const topics = [...model.references, ...model.declaredTopics].map(({ name }) => name);
  return { topics: [...new Set(topics)].sort(), groups: [...new Set(listGroupIds(model))].sort() };
}

function listGroupIds({ references, services, assignments }: WorkspaceModel): readonly string[] {
  const facts = [
    ...references.map(({ groupId }) => groupId),
    ...services.flatMap(({ groupIds }) => groupIds),
  ];
  return [
    ...facts.flatMap((fact) => getValue(fact) ?? []),
    ...assignments.filter(({ kind }) => kind === 'group').map(({ id }) => id),
  ];
}
