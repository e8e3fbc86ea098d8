/** Which topics the tree shows, and in which order: a filter, pins, a sort, and so many at once. Pure. */
import type { TopicInfo } from '../client/model.ts';

export interface TreeViewOptions {
  /** Words that names must contain, in any order; empty = everything. */
  readonly filter: string;
  readonly sort: 'name' | 'records';
  /** These come first. */
  readonly pinned: ReadonlySet<string>;
  /** No more rows than these at once: VS Code draws them all when a folder opens. */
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
  readonly shown: readonly TopicInfo[];
  /** Those that match and are not shown, since there are too many. */
  readonly omittedCount: number;
  /** Before the filter. */
  readonly totalCount: number;
}

/** @param getMessageCount of a topic, for sorting by them; undefined = not known */
export function arrangeTopics(
  topics: readonly TopicInfo[],
  options: TreeViewOptions,
  getMessageCount: (topic: string) => number | undefined,
): ArrangedTopics {
  const { pinned, sort, maxRows } = options;
  const matches = createNameFilter(options.filter);
  const matching = topics.filter(({ name }) => matches(name));
  const rank = ({ name }: TopicInfo): number => (pinned.has(name) ? 0 : 1);
  const byName = (a: TopicInfo, b: TopicInfo): number => (a.name < b.name ? -1 : 1);
  const sorted = matching.toSorted((a, b) => {
    if (rank(a) !== rank(b)) return rank(a) - rank(b);
    const difference =
      sort === 'records' ? (getMessageCount(b.name) ?? -1) - (getMessageCount(a.name) ?? -1) : 0;
    return difference === 0 ? byName(a, b) : difference;
  });
  return {
    shown: sorted.slice(0, maxRows),
    omittedCount: Math.max(0, sorted.length - maxRows),
    totalCount: topics.length,
  };
}

/** Whether a name contains every word of the filter. */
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
