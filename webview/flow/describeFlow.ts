/**
 * Builds the headline of the Flow view. It reports only observations, and never calls the application
 * healthy: a service that does nothing causes no lag either.
 */
import * as l10n from '@vscode/l10n';
import { explainIncompleteList } from '../../src/base/kafka/completeness.ts';
import type { ClusterSummary, FlowGraph, FlowReading } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';
import { describeReading, isStopped } from './describeState.ts';
import { isWorking, listServices, listTopics } from './flowRows.ts';
import { type ListedProblem, listProblems } from './listProblems.ts';
import type { StoppedBox } from './stoppedBoxes.ts';

export interface Headline extends Summary {
  readonly isWarning: boolean;
  /** Worst first. If there is a problem, `lead` is the text of the first one. */
  readonly problems: readonly ListedProblem[];
}

interface Summary {
  readonly lead: string;
  /** Further sentences, which the view shows on request. */
  readonly details: readonly string[];
}

export interface FlowCluster extends Pick<ClusterSummary, 'status' | 'staleGroups' | 'completeness'> {
  readonly isResponding: boolean;
  readonly hasLoginFailed?: boolean | undefined;
  /** True if the graph contains only the focus. */
  readonly isNarrowed?: boolean | undefined;
}

const maxListedNames = 3;

export function describeFlow(
  graph: FlowGraph,
  cluster: FlowCluster,
  numbers: NumberFormatter,
  boxes: readonly StoppedBox[] = [],
): Headline {
  if (cluster.status !== 'running') {
    const isRemembered = graph.edges.some(({ lastSeenAt }) => lastSeenAt !== undefined);
    const details = [
      isRemembered
        ? l10n.t('These services and topics come from the code and from earlier traffic.')
        : l10n.t('These services and topics come from the code.'),
    ];
    return { isWarning: false, lead: l10n.t('The cluster is not running.'), details, problems: [] };
  }
  if (!cluster.isResponding) {
    const details = [l10n.t('This is the last known state.')];
    if (cluster.hasLoginFailed)
      return { isWarning: true, lead: l10n.t('The login failed.'), details, problems: [] };
    return { isWarning: true, lead: l10n.t('The cluster is not responding.'), details, problems: [] };
  }
  const problems = listProblems(graph, cluster.staleGroups, numbers, boxes);
  const [worst] = problems;
  const notes = listNotes(graph, numbers);
  if (worst === undefined) {
    const { lead, details } = describeGroups(graph, cluster, numbers);
    return { isWarning: false, lead, details: [...details, ...notes], problems };
  }
  if (worst.explanation !== undefined) notes.unshift(worst.explanation);
  return { isWarning: !worst.isNote, lead: worst.text, details: notes, problems };
}

function isUnknown({ isUnmeasured = false, unreadReason }: FlowReading): boolean {
  return isUnmeasured || unreadReason !== undefined;
}

function listNames(names: ReadonlySet<string>): string {
  const text = [...names].sort().slice(0, maxListedNames).join(', ');
  return names.size > maxListedNames ? `${text}, …` : text;
}

/**
 * Returns the text for screen readers. It changes only if a group or connector gets or loses a warning, or if
 * a group stops.
 */
export function describeForAnnouncement(graph: FlowGraph): string {
  const { readings } = graph;
  const troubled = new Set(toGroupIds(readings.filter(({ needsAttention }) => needsAttention)));
  for (const { name, problem } of listServices(graph)) if (problem !== undefined) troubled.add(name);
  const stopped = toGroupIds(readings.filter(isStopped));
  const attention =
    troubled.size === 0
      ? l10n.t('No group has a warning.')
      : l10n.t('Needs attention: {0}.', listNames(troubled));
  return stopped.size === 0 ? attention : `${attention} ${l10n.t('Stopped: {0}.', listNames(stopped))}`;
}

/** Describes a graph that has no problem. */
function describeGroups(
  graph: FlowGraph,
  { isNarrowed, completeness }: FlowCluster,
  numbers: NumberFormatter,
): Summary {
  const { readings } = graph;
  const total = toGroupIds(readings).size;
  const readers = graph.edges.flatMap((edge) => edge.readers ?? []);
  const gap = explainIncompleteList('groups', completeness.groups, l10n);
  if (total === 0 && gap !== undefined && !isNarrowed)
    return { lead: l10n.t('No visible consumer group is reading.'), details: [gap] };
  if (total === 0 && readers.some(({ status }) => status === 'fetching'))
    return { lead: l10n.t('Only consumers without a group are reading.'), details: [] };
  if (total === 0 && isNarrowed)
    return { lead: l10n.t('No known group reads the topics in the focus.'), details: [] };
  if (total === 0) return { lead: l10n.t('No consumer group is reading.'), details: [] };
  const count = (some: readonly FlowReading[]): [string, string] => [
    numbers.count(toGroupIds(some).size),
    numbers.count(total),
  ];
  const known = readings.filter((reading) => !isUnknown(reading));
  const inactive = known.filter((reading) => isInactive(reading, graph));
  if (inactive.length > 0) {
    const lead = l10n.t('Groups that are not reading: {0} of {1}.', ...count(inactive));
    return { lead, details: inactive.slice(0, 1).map((reading) => `${describeReading(reading)}.`) };
  }
  const active = readings.filter(isWorking);
  const unknown = readings.filter(
    (reading) => isUnknown(reading) || (isWorking(reading) && reading.waiting === undefined),
  );
  if (unknown.length > 0) {
    const lead = l10n.t('Groups whose lag is unknown: {0} of {1}.', ...count(unknown));
    return { lead, details: [] };
  }
  const slowest = active.reduce((a, b) => ((b.waiting ?? 0) > (a.waiting ?? 0) ? b : a));
  const { groupId, waiting = 0 } = slowest;
  const noLag =
    gap === undefined && !isNarrowed ? l10n.t('No group has lag.') : l10n.t('No visible group has lag.');
  if (waiting === 0 && listTopics(graph).every(({ rate }) => rate === 0)) {
    const lead =
      isNarrowed || completeness.topics !== 'complete'
        ? l10n.t('No messages are being published to these topics.')
        : l10n.t('No messages are being published.');
    return { lead, details: [noLag] };
  }
  const lag = waiting === 0 ? noLag : l10n.t('Highest lag: {0} ({1}).', numbers.count(waiting), groupId);
  return {
    lead: l10n.t('Groups that are reading: {0} of {1}.', ...count(active)),
    details: [lag],
  };
}

function isInactive(reading: FlowReading, graph: FlowGraph): boolean {
  if (reading.fact?.type === 'paused' || reading.fact?.type === 'held') return true;
  return !isWorking(reading) && !isFormerSubscription(reading, graph);
}

/** A working group can still have offsets in a topic that it no longer reads. */
function isFormerSubscription({ status, groupId }: FlowReading, { readings }: FlowGraph): boolean {
  return status === 'unassigned' && readings.some((other) => other.groupId === groupId && isWorking(other));
}

function listNotes(graph: FlowGraph, numbers: NumberFormatter): string[] {
  const count = listServices(graph).filter(
    ({ origin, state }) => origin === 'code' && state === 'notRunning',
  ).length;
  const notes = count === 0 ? [] : [l10n.t('Services not running: {0}.', numbers.count(count))];
  const topicIds = new Set(graph.edges.filter((edge) => edge.isUnsubscribed).map(({ topic }) => topic));
  const topics = new Set(graph.nodes.filter(({ id }) => topicIds.has(id)).map(({ name }) => name));
  if (topics.size > 0)
    notes.unshift(l10n.t('Topics whose listener has not subscribed: {0}.', listNames(topics)));
  return notes;
}

function toGroupIds(readings: readonly FlowReading[]): ReadonlySet<string> {
  return new Set(readings.map(({ groupId }) => groupId));
}
