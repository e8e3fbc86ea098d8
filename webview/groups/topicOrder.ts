/** The order of the topic rows, which is set when the group or the view opens, and the expanded ones. */
import type { GroupTopicSnapshot, TopicLagRow } from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime, createActionLifetime } from '../page/lifetime.ts';
import { watch } from '../practice/watchedGroup.ts';
import { view } from '../state/state.ts';
import { findings } from './groupsState.ts';

const lifetime = createActionLifetime(clusterLifetime, () => JSON.stringify([watch.value.group, view.value]));
const order = lifetime.variable<readonly string[]>([]);
const worstTopic = lifetime.variable<string | undefined>(undefined);
/** True if a topic has had a warning. */
const hadWarning = lifetime.variable(false);
/** Undefined until the user expands or collapses a topic. */
const chosenTopics = lifetime.signal<readonly string[] | undefined>(undefined);
/** The number of rows that are visible without scrolling. */
const room = lifetime.signal({ windowSize: '', rowCount: 0 });

/** Returns the rows of the shown topics in the order of the first call. New topics come last. */
export function placeTopics({ topicRows, partitions }: GroupTopicSnapshot): readonly TopicLagRow[] {
  const shown = new Set(partitions.map(({ topic }) => topic));
  const ranked = topicRows.filter(({ topic }) => shown.has(topic)).map(addFinding);
  const [worst] = ranked.sort((a, b) => rankProblem(b) - rankProblem(a));
  const isOpening = order.value.length === 0;
  // The worst topic is unknown until the group has been measured.
  if (isOpening && topicRows.every(({ lag }) => lag === null)) return ranked;
  const rows = new Map(ranked.map((row) => [row.topic, row]));
  // Lags change all the time, so only a worse problem expands another topic later.
  const isWorse = rankProblem(worst) > rankRetainedRow(rows.get(worstTopic.value ?? ''));
  if (isWorse || (isOpening && worst?.lag)) worstTopic.value = worst?.topic;
  if (worst?.warning) hadWarning.value = true;
  order.value = [...new Set([...order.value, ...rows.keys()])];
  return order.value.flatMap((topic) => rows.get(topic) ?? []);
}

/** A finding remains while a failing consumer restarts, and the status does not. */
function addFinding(row: TopicLagRow): TopicLagRow {
  const finding = findings.value?.findings.find(
    ({ severity, subject }) =>
      severity === 'error' && subject.topic === row.topic && subject.partition !== undefined,
  );
  return finding ? { ...row, warning: finding.label, problemPartition: finding.subject.partition } : row;
}

/** A crash gives all topics a warning, but only its cause has a partition. */
function rankProblem(row: TopicLagRow | undefined): number {
  if (!row?.warning) return 0;
  return row.problemPartition === undefined ? 1 : 2;
}

/** A slow consumer's warning moves between its topics, so only the first warning changes the worst topic. */
function rankRetainedRow(row: TopicLagRow | undefined): number {
  if (row === undefined) return 0;
  return Math.max(rankProblem(row), hadWarning.value ? 1 : 0);
}

export function getWorstTopic(): string | undefined {
  return worstTopic.value;
}

/** Returns the user's choice, or else the worst topic if its partitions and all topics fit together. */
export function listExpandedTopics(partitions: ReadonlyMap<string, readonly unknown[]>): readonly string[] {
  const topic = getWorstTopic() ?? '';
  const rowCount = partitions.size + (partitions.get(topic)?.length ?? 0);
  return chosenTopics.value ?? (rowCount <= room.value.rowCount ? [topic] : []);
}

export function toggleTopic(topic: string, expanded: readonly string[]): void {
  const others = expanded.filter((name) => name !== topic);
  chosenTopics.value = expanded.includes(topic) ? others : [...others, topic];
}

/** Runs after a render. The room grows only with the window, so a changing note cannot make rows flicker. */
export function measureRoom(): void {
  const row = document.querySelector('.groups .topic-row');
  const scroller = row?.closest('.groups');
  if (!row?.clientHeight || !scroller || row.closest('.ptable:focus-within')) return;
  const { top, height } = row.getBoundingClientRect();
  const rowCount = Math.floor((scroller.getBoundingClientRect().bottom - scroller.scrollTop - top) / height);
  const windowSize = `${innerWidth} ${innerHeight}`;
  if (windowSize !== room.value.windowSize || rowCount < room.value.rowCount)
    room.value = { windowSize, rowCount };
}
