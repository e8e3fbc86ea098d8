/**
 * Groups topic rows by the leading segments of their names, so that long names fit the side bar. A folder
 * whose only child is another folder shares its row, as in VS Code's file explorer.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { addTo } from '../../base/multimap.ts';
import { isHiddenTopic, removeFailureSuffix } from '../../formats/naming/derivedTopics.ts';
import { joinLabels } from './labels.ts';
import type { ItemView, TreeNode } from './tree.ts';
import type { TopicLayout, TreeViewOptions } from './viewOptions.ts';

/** A longer label hides the message count at the side bar's default width. */
const maxLabelLength = 20;
/** The `auto` layout shows full names up to this number of rows, which fit a laptop's side bar. */
const maxFlatRows = 10;
/** With more topics, the folders start collapsed. */
const maxExpandedTopics = 50;

interface FolderOptions extends Pick<TreeViewOptions, 'layout' | 'filter' | 'pinned'> {
  /** The topics that match the filter but have no row. */
  readonly omittedTopics?: readonly string[];
}

interface Entry {
  readonly row: TreeNode;
  /** The segments that can become folders. */
  readonly path: readonly string[];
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
  { layout, filter, pinned, omittedTopics = [] }: FolderOptions,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (layout === 'list') return rows;
  if (layout === 'auto' && rows.length <= maxFlatRows) return rows;
  const pinnedEndings = countByEnding(
    rows.flatMap(({ target }) => target.topic ?? []).filter((topic) => pinned.has(topic)),
  );
  const entries = rows.map((row): Entry => {
    const { topic } = row.target;
    if (topic === undefined) return { row, path: [] };
    const entry = { row, path: getFolderPath(topic) };
    return pinned.has(topic) ? { row: shortenPinnedRow(entry, pinnedEndings), path: [] } : entry;
  });
  const isExpanded = rows.length <= maxExpandedTopics;
  return buildLevel(entries, [], { filter, isExpanded, omittedCounts: countByPrefix(omittedTopics), l10n });
}

/** Returns the layout that the result of `groupTopicRows` has, so that a view can offer the other one. */
export function getShownLayout(layout: TopicLayout, rows: readonly TreeNode[]): Exclude<TopicLayout, 'auto'> {
  if (layout !== 'auto') return layout;
  return rows.some(({ view }) => view.context === 'folder') ? 'tree' : 'list';
}

/**
 * Moves the prefix to the description, like the folder of a file in VS Code's Open Editors view. The side bar
 * often cuts the description, so the label alone must distinguish the pinned topics.
 */
function shortenPinnedRow({ row, path }: Entry, endingCounts: ReadonlyMap<string, number>): TreeNode {
  if (!needsFolder([{ row, path }], [])) return row;
  for (let depth = path.length; depth > 0; depth -= 1) {
    const folder = path.slice(0, depth);
    const label = row.view.label.slice(toPrefix(folder).length);
    if (endingCounts.get(label) !== 1) continue;
    const description = joinLabels([row.view.description, folder.join('.')]);
    return { ...row, view: { ...row.view, label, description } };
  }
  return row;
}

function countByEnding(topics: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const topic of topics) {
    const segments = topic.split('.');
    for (const index of segments.keys()) {
      const ending = segments.slice(index).join('.');
      counts.set(ending, (counts.get(ending) ?? 0) + 1);
    }
  }
  return counts;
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
  const prefixLength = toPrefix(parent).length;
  const bySegment = new Map<string | undefined, Entry[]>();
  for (const entry of entries) addTo(bySegment, entry.path[depth], entry);
  for (const [segment, members] of bySegment) {
    if (segment === undefined || !needsFolder(members, parent)) bySegment.delete(segment);
  }
  return entries.flatMap(({ row, path }) => {
    const members = bySegment.get(path[depth]);
    if (members === undefined)
      return { ...row, view: { ...row.view, label: row.view.label.slice(prefixLength) } };
    if (members[0]?.row !== row) return [];
    const folderPath = findCommonPath(path, members);
    const isExpanded = context.isExpanded || members.length === entries.length;
    return {
      // VS Code remembers a collapsed row by its ID. With a new ID, the matches of a filter are visible.
      id: `folder ${toPrefix(folderPath)} ${context.filter}`,
      target: {},
      view: folderView(folderPath, depth, members.length, { ...context, isExpanded }),
      children: buildLevel(members, folderPath, context),
    };
  });
}

/** A single topic is worth an extra row only if that removes several segments from its label. */
function needsFolder(members: readonly Entry[], parent: readonly string[]): boolean {
  const maxNameLength = toPrefix(parent).length + maxLabelLength;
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
  listedCount: number,
  { omittedCounts, isExpanded, l10n }: FolderContext,
): ItemView {
  const prefix = toPrefix(path);
  const omittedCount = omittedCounts.get(prefix) ?? 0;
  let description = l10n.count(listedCount);
  if (omittedCount > 0)
    description = l10n.t('{0} of {1}', description, l10n.count(listedCount + omittedCount));
  const lines = [`${prefix}*`, l10n.t('Topics: {0}', description)];
  if (omittedCount > 0) lines.push(l10n.t('This folder shows only the problems of its listed topics.'));
  return {
    label: path.slice(depth).join('.'),
    description,
    tooltip: lines.join('\n'),
    icon: 'symbol-folder',
    context: 'folder',
    collapsible: isExpanded ? 'expanded' : 'collapsed',
    accessibilityLabel: joinLabels(lines),
  };
}
