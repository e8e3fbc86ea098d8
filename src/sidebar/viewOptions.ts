/** Filters, sorts and limits the topics that the tree shows. */
import type { TopicInfo } from '../client/model.ts';

export interface TreeViewOptions {
  /** Words that a name must contain, in any order. An empty filter matches every name. */
  readonly filter: string;
  readonly sort: 'name' | 'records';
  /** Pinned topics are listed first. */
  readonly pinned: ReadonlySet<string>;
  /** The row limit. It is needed because VS Code renders all children when a row is expanded. */
  readonly maxRows: number;
}

export const topicPageSize = 1_000;

export const defaultViewOptions: TreeViewOptions = {
  filter: '',
  sort: 'name',
  pinned: new Set(),
  maxRows: topicPageSize,
};

export interface ArrangedTopics {
  readonly visible: readonly TopicInfo[];
  /** The number of topics that match the filter but exceed the row limit. */
  readonly omittedCount: number;
  /** The number of topics before filtering. */
  readonly totalCount: number;
}

/** @param getMessageCount Returns the message count of a topic for sorting, or undefined if it is unknown. */
export function arrangeTopics(
  topics: readonly TopicInfo[],
  options: TreeViewOptions,
  getMessageCount: (topic: string) => number | undefined,
): ArrangedTopics {
  const { pinned, sort, maxRows } = options;
  const matchesFilter = createNameFilter(options.filter);
  const matchingTopics = topics.filter(({ name }) => matchesFilter(name));
  const rank = ({ name }: TopicInfo): number => (pinned.has(name) ? 0 : 1);
  const byName = (a: TopicInfo, b: TopicInfo): number => (a.name < b.name ? -1 : 1);
  const sorted = matchingTopics.toSorted((a, b) => {
    if (rank(a) !== rank(b)) return rank(a) - rank(b);
    const difference =
      sort === 'records' ? (getMessageCount(b.name) ?? -1) - (getMessageCount(a.name) ?? -1) : 0;
    return difference === 0 ? byName(a, b) : difference;
  });
  return {
    visible: sorted.slice(0, maxRows),
    omittedCount: Math.max(0, sorted.length - maxRows),
    totalCount: topics.length,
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
