/**
 * Groups topic rows by the leading segments of their names, so that long names fit the side bar. A folder
 * whose only child is another folder shares its row, as in VS Code's file explorer.
 */

import { addTo } from '../../base/collections/multimap.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { findDerivedTopics, isHiddenTopic, removeFailureSuffix } from '../../formats/naming/derivedTopics.ts';
import { joinLabels } from './labels.ts';
import { shortenRows, withShortLabel } from './shortenRows.ts';
import type { ItemView, TreeNode } from './tree.ts';
import type { TreeViewOptions } from './viewOptions.ts';

/** Longer names get a folder, which is easier to read than a shortened name. */
const maxUngroupedLength = 20;
/** This length leaves space for a short count. Each folder indents a row by about one character. */
const maxWholeTopicLength = 26;
/** A list up to this length fits a laptop's side bar, and has only one level of folders. */
const maxShortListLength = 10;
/** With more topics, the folders start collapsed. */
const maxExpandedTopics = 50;

interface FolderOptions extends Pick<TreeViewOptions, 'layout' | 'filter' | 'pinned'> {
  /** The topics that match the filter but have no row. */
  readonly omittedTopics?: readonly string[];
  /** The name of a dead-letter topic can contain the ID of a group. */
  readonly groupIds?: readonly string[];
}

interface Entry {
  readonly row: TreeNode;
  /** The segments that can become folders. */
  readonly path: readonly string[];
  /** The rows of the topic's retry and dead-letter topics. */
  readonly derivedRows: readonly TreeNode[];
}

interface FolderContext {
  readonly filter: string;
  readonly isExpanded: boolean;
  /** The number of topics without a row, by prefix. */
  readonly omittedCounts: ReadonlyMap<string, number>;
  readonly l10n: FormattingLocalizer;
}

/** A folder takes the position of its first topic. Pinned topics and other rows stay at the top level. */
export function groupTopicRows(
  rows: readonly TreeNode[],
  { layout, filter, pinned, omittedTopics = [], groupIds = [] }: FolderOptions,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (layout === 'list') return rows;
  const derivedByOwner = findDerivedRows(rows, pinned, groupIds);
  const derivedIds = new Set([...derivedByOwner.values()].flat().map(({ id }) => id));
  const ownRows = rows.filter(({ id }) => !derivedIds.has(id));
  const maxDepth = ownRows.length <= maxShortListLength ? 1 : undefined;
  const entries = ownRows.map((row): Entry => {
    const { topic = '' } = row.target;
    const path = pinned.has(topic) ? [] : getFolderPath(topic).slice(0, maxDepth);
    return { row, path, derivedRows: derivedByOwner.get(topic) ?? [] };
  });
  const isExpanded = rows.length <= maxExpandedTopics;
  return buildLevel(entries, [], { filter, isExpanded, omittedCounts: countByPrefix(omittedTopics), l10n });
}

/** Returns rows such as `↳ .dlq` by the topic that they follow. That topic must have a row. */
function findDerivedRows(
  rows: readonly TreeNode[],
  pinned: ReadonlySet<string>,
  groupIds: readonly string[],
): ReadonlyMap<string, readonly TreeNode[]> {
  const topics = new Set(rows.flatMap(({ target }) => target.topic ?? []));
  const derivedTopics = findDerivedTopics(topics, new Set(groupIds));
  const rowsByOwner = new Map<string, TreeNode[]>();
  for (const row of rows) {
    const { topic = '' } = row.target;
    const derived = derivedTopics.get(topic);
    if (derived === undefined || derived.kind === 'streams' || pinned.has(topic)) continue;
    const difference = topic.replace(derived.owner, topic.startsWith(derived.owner) ? '' : '…');
    addTo(rowsByOwner, derived.owner, withShortLabel(row, `↳ ${difference}`));
  }
  return rowsByOwner;
}

/** A version or a failure suffix does not identify a topic, so the segment before it stays in the label. */
function getFolderPath(topic: string): readonly string[] {
  const segments = removeFailureSuffix(topic).split('.');
  if (isHiddenTopic(topic) || segments.includes('')) return [];
  const versionIndex = segments.findLastIndex((segment) => /^v?\d+$/i.test(segment));
  // In `shop.v1.orders`, the version belongs to the prefix.
  const isSuffix = versionIndex > 1 || versionIndex === segments.length - 1;
  return segments.slice(0, isSuffix ? versionIndex - 1 : -1);
}

function countByPrefix(topics: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const topic of topics) {
    let prefix = '';
    for (const segment of getFolderPath(topic)) {
      prefix += `${segment}.`;
      counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
    }
  }
  return counts;
}

function buildLevel(
  entries: readonly Entry[],
  parent: readonly string[],
  context: FolderContext,
): readonly TreeNode[] {
  const depth = parent.length;
  const bySegment = Map.groupBy(entries, (entry) => entry.path[depth]);
  for (const [segment, members] of bySegment) {
    if (segment === undefined || !needsFolder(members, parent)) bySegment.delete(segment);
  }
  // A label must also differ from the names in the folders next to it.
  const hasTopicRows = entries.some(({ path }) => !bySegment.has(path[depth]));
  const shortRows = hasTopicRows
    ? shortenRows(
        entries.map(({ row }) => row),
        'tree',
        toPrefix(parent),
        maxWholeTopicLength - depth,
      )
    : [];
  return entries.flatMap(({ row, path, derivedRows }, index) => {
    const members = bySegment.get(path[depth]);
    if (members === undefined) return [shortRows[index] ?? row, ...derivedRows];
    if (members[0]?.row !== row) return [];
    const folderPath = findCommonPath(path, members);
    const isExpanded = context.isExpanded || members.length === entries.length;
    return {
      // VS Code remembers a collapsed row by its ID. With a new ID, the matches of a filter are visible.
      id: `folder ${toPrefix(folderPath)} ${context.filter}`,
      target: {},
      view: folderView(folderPath, depth, members, { ...context, isExpanded }),
      children: buildLevel(members, folderPath, context),
    };
  });
}

/** A single topic is worth an extra row only if that removes several segments from its label. */
function needsFolder(members: readonly Entry[], parent: readonly string[]): boolean {
  const maxNameLength = toPrefix(parent).length + maxUngroupedLength;
  if (members.every(({ row }) => row.view.label.length <= maxNameLength)) return false;
  return members.length > 1 || members.some(({ path }) => path.length > parent.length + 1);
}

function findCommonPath(first: readonly string[], members: readonly Entry[]): readonly string[] {
  const end = first.findIndex((segment, index) => members.some(({ path }) => path[index] !== segment));
  return end < 0 ? first : first.slice(0, end);
}

function toPrefix(path: readonly string[]): string {
  return path.map((segment) => `${segment}.`).join('');
}

/** A folder has no message count, because each change of a row cancels the context menus below it. */
function folderView(
  path: readonly string[],
  depth: number,
  members: readonly Entry[],
  { omittedCounts, isExpanded, l10n }: FolderContext,
): ItemView {
  const prefix = toPrefix(path);
  const omittedCount = omittedCounts.get(prefix) ?? 0;
  const listedCount = members.reduce((sum, { derivedRows }) => sum + 1 + derivedRows.length, 0);
  let countText = l10n.count(listedCount);
  if (omittedCount > 0) countText = l10n.t('{0} of {1}', countText, l10n.count(listedCount + omittedCount));
  // A bare number would look like the message count of a topic.
  const description = l10n.t('Topics: {0}', countText);
  const lines = [`${prefix}*`, description];
  if (omittedCount > 0) lines.push(l10n.t('This folder shows only the problems of its listed topics.'));
  return {
    label: path.slice(depth).join('.'),
    description: isExpanded && omittedCount === 0 ? '' : description,
    tooltip: lines.join('\n'),
    icon: 'symbol-folder',
    context: 'folder',
    collapsible: isExpanded ? 'expanded' : 'collapsed',
    accessibilityLabel: joinLabels(lines),
  };
}
