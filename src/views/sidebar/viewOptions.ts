/** Filters, sorts and limits the topics and groups that the trees show. */
import type { TopicInfo } from '../../client/model.ts';
import { needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import { isUserTopic } from '../../formats/naming/derivedTopics.ts';
import type { PolledGroup } from '../../services/clusters/live/clusterSnapshot.ts';
import { type FocusSelection, remotePageSize } from '../../services/clusters/live/selectFocus.ts';

type GroupSorter = (groups: readonly PolledGroup[]) => readonly PolledGroup[];

export type PagedList = 'topics' | 'groups';

/** `tree` groups and shortens long names. `list` shows them in full. */
export type TopicLayout = 'tree' | 'list';

export interface TreeViewOptions {
  readonly layout: TopicLayout;
  /** Words that a name must contain, in any order. An empty filter matches every name. */
  readonly filter: string;
  readonly sort: 'name' | 'records';
  /** Pinned topics are listed first. */
  readonly pinned: ReadonlySet<string>;
  /** The row limit. It is needed because VS Code renders all children when a row is expanded. */
  readonly maxRows: number;
  /** Undefined on a local cluster. */
  readonly focus?: FocusSelection | undefined;
  /** The number of pages that the user has added to each list of a remote cluster. */
  readonly extraPages: Readonly<Record<PagedList, number>>;
  /** Topics that the user has created or navigated to are listed even outside the focus or page. */
  readonly revealed: ReadonlySet<string>;
  /** The selected group keeps its row when it stops. */
  readonly selectedGroup?: string | undefined;
}

export const topicPageSize = 1_000;

export const defaultViewOptions: TreeViewOptions = {
  layout: 'tree',
  filter: '',
  sort: 'name',
  pinned: new Set(),
  maxRows: topicPageSize,
  extraPages: { topics: 0, groups: 0 },
  revealed: new Set(),
};

export interface ArrangedRows<Item> {
  readonly visible: readonly Item[];
  /** The items that match the filter but are not listed. */
  readonly omitted: readonly Item[];
  /** The number of items before filtering. */
  readonly totalCount: number;
  /** The number of items in the focus. Set only if the list is narrowed to them. */
  readonly focusCount?: number | undefined;
}

/**
 * On a remote cluster, only the listed topics are sorted by message count, because the others are not read.
 * @param getMessageCount Returns the message count of a topic for sorting, or undefined if it is unknown.
 */
export function arrangeTopics(
  topics: readonly TopicInfo[],
  options: TreeViewOptions,
  getMessageCount: (topic: string) => number | undefined,
): ArrangedRows<TopicInfo> {
  const { pinned, sort, maxRows, focus, revealed } = options;
  const matchesFilter = createNameFilter(options.filter);
  const isPreferred = (topic: TopicInfo): boolean =>
    !isUserTopic(topic) || revealed.has(topic.name) || focus?.topics.has(topic.name) === true;
  const isPaged = focus !== undefined && (focus.isNarrowed || topics.length > remotePageSize);
  const rank = (topic: TopicInfo): number => {
    if (pinned.has(topic.name)) return 0;
    return isPaged && isPreferred(topic) ? 1 : 2;
  };
  const size = ({ name }: TopicInfo): number => (sort === 'records' ? (getMessageCount(name) ?? -1) : 0);
  const bySize = (a: TopicInfo, b: TopicInfo): number => rank(a) - rank(b) || size(b) - size(a);
  const matching = topics
    .filter(({ name }) => matchesFilter(name))
    .sort((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
  if (!isPaged) return addRevealed(takeRows(matching.sort(bySize), maxRows, topics.length), revealed);
  const rows = addRevealed(takeRemoteRows('topics', matching, isPreferred, topics.length, options), revealed);
  return { ...rows, visible: rows.visible.toSorted(bySize) };
}

function addRevealed(rows: ArrangedRows<TopicInfo>, revealed: ReadonlySet<string>): ArrangedRows<TopicInfo> {
  return {
    ...rows,
    visible: [...rows.visible, ...rows.omitted.filter(({ name }) => revealed.has(name))],
    omitted: rows.omitted.filter(({ name }) => !revealed.has(name)),
  };
}

/** A group that the user has selected or searched for keeps its own row. */
export function isFoldedRow(
  { groupId, isFolded }: PolledGroup,
  { filter, selectedGroup }: TreeViewOptions,
): boolean {
  if (!isFolded || groupId === selectedGroup) return false;
  return filter.trim() === '' || !createNameFilter(filter)(groupId);
}

/** A group that is selected inside the folded row stays there, so that it does not move at the click. */
export function withSelectedGroup(
  options: TreeViewOptions,
  groupId: string | undefined,
  groups: readonly PolledGroup[] = [],
): TreeViewOptions {
  const group = groups.find((candidate) => candidate.groupId === groupId);
  if (group === undefined || isFoldedRow(group, options)) return options;
  return { ...options, selectedGroup: groupId };
}

/**
 * The `folded` groups use no room on a page. Those outside a narrowed focus are omitted like any other.
 * @param sort Orders the listed groups. It does not select a remote page, because reading the groups of
 *   that page would then replace them with unread ones.
 */
export function arrangeGroups(
  groups: readonly PolledGroup[],
  options: TreeViewOptions,
  sort: GroupSorter = (listed) => listed,
): ArrangedRows<PolledGroup> & { readonly folded: readonly PolledGroup[] } {
  const { focus, filter } = options;
  const isFolded = (group: PolledGroup): boolean => {
    if (focus?.isNarrowed && !focus.groups.has(group.groupId)) return false;
    return filter.trim() === '' && isFoldedRow(group, options);
  };
  const others = groups.filter((group) => !isFolded(group));
  return { ...pageGroups(others, options, sort), totalCount: groups.length, folded: groups.filter(isFolded) };
}

/**
 * A group that needs attention or does not commit is listed even outside the focus. The warning of a stalled
 * group can be minutes away, because a slow batch looks the same at first.
 */
function pageGroups(
  groups: readonly PolledGroup[],
  options: TreeViewOptions,
  sort: GroupSorter,
): ArrangedRows<PolledGroup> {
  const { focus } = options;
  const matchesFilter = createNameFilter(options.filter);
  const matching = groups.filter(({ groupId }) => matchesFilter(groupId));
  const isPaged = focus !== undefined && (focus.isNarrowed || groups.length > remotePageSize);
  if (!isPaged) return takeRows(sort(matching), matching.length, groups.length);
  const hasWarning = (group: PolledGroup): boolean => needsAttention(group.progress ?? group.lastWarning);
  const isNotable = (group: PolledGroup): boolean =>
    hasWarning(group) || group.progress?.status === 'not-committing';
  const isInFocus = (group: PolledGroup): boolean => focus.groups.has(group.groupId);
  const byPriority = (a: PolledGroup, b: PolledGroup): number =>
    Number(isInFocus(b)) - Number(isInFocus(a)) ||
    Number(hasWarning(b)) - Number(hasWarning(a)) ||
    Number(isNotable(b)) - Number(isNotable(a));
  const isPreferred = (group: PolledGroup): boolean => isInFocus(group) || isNotable(group);
  const rows = takeRemoteRows('groups', matching.sort(byPriority), isPreferred, groups.length, options);
  return { ...rows, visible: sort(rows.visible).toSorted(byPriority) };
}

/** `sorted` starts with the preferred items. A filter searches the whole cluster, and not only the focus. */
function takeRemoteRows<Item>(
  list: PagedList,
  sorted: readonly Item[],
  isPreferred: (item: Item) => boolean,
  totalCount: number,
  { focus, filter, extraPages }: TreeViewOptions,
): ArrangedRows<Item> {
  const extraRows = extraPages[list] * remotePageSize;
  if (!focus?.isNarrowed || filter !== '') return takeRows(sorted, remotePageSize + extraRows, totalCount);
  const preferredCount = Math.min(sorted.filter(isPreferred).length, topicPageSize);
  return { ...takeRows(sorted, preferredCount + extraRows, totalCount), focusCount: focus[list].size };
}

function takeRows<Item>(sorted: readonly Item[], maxRows: number, totalCount: number): ArrangedRows<Item> {
  return {
    visible: sorted.slice(0, maxRows),
    omitted: sorted.slice(maxRows),
    totalCount,
  };
}

/** Returns a predicate that tests whether a name contains every word of the filter, ignoring case. */
export function createNameFilter(filter: string): (name: string) => boolean {
  const words = filter
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  return (name) => {
    const text = name.toLowerCase();
    return words.every((word) => text.includes(word));
  };
}
