/**
 * Builds the headline of the Flow view. It reports only observations, and never calls the application
 * healthy: a service that does nothing causes no lag either.
 */
import * as l10n from '@vscode/l10n';
import { explainIncompleteList } from '../../src/base/completeness.ts';
import type {
  ClusterSummary,
  FlowGraph,
  FlowReading,
  TopicNode,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';
import { describeReadingStatus, describeReason } from './describeState.ts';
import { isWorking, listDeadLetters, listServices, listTopics } from './flowRows.ts';

export interface Headline {
  readonly isWarning: boolean;
  readonly lead: string;
  /** Further sentences, the most important one first. */
  readonly details: readonly string[];
}

export interface FlowCluster extends Pick<ClusterSummary, 'status' | 'staleGroups' | 'completeness'> {
  readonly isResponding: boolean;
  readonly hasLoginFailed?: boolean | undefined;
  /** True if the graph contains only the focus. */
  readonly isNarrowed?: boolean | undefined;
}

const maxListedNames = 3;

export function describeFlow(graph: FlowGraph, cluster: FlowCluster, numbers: NumberFormatter): Headline {
  if (cluster.status !== 'running') {
    const isRemembered = graph.edges.some(({ lastSeenAt }) => lastSeenAt !== undefined);
    const details = [
      isRemembered
        ? l10n.t('These services and topics come from the code and from earlier traffic.')
        : l10n.t('These services and topics come from the code.'),
    ];
    return { isWarning: false, lead: l10n.t('The cluster is not running.'), details };
  }
  if (!cluster.isResponding) {
    const details = [l10n.t('This is the last known state.')];
    if (cluster.hasLoginFailed) return { isWarning: true, lead: l10n.t('The login failed.'), details };
    return { isWarning: true, lead: l10n.t('The cluster is not responding.'), details };
  }
  const groups = describeGroups(graph, cluster, numbers);
  const warnings = listWarnings(graph, numbers);
  const notes = listNotes(graph, numbers);
  const outages = listOutages(graph, cluster, numbers);
  const ofGroups = [groups.lead, ...groups.details];
  const groupsComeFirst = groups.isWarning && !hasWorseProblemThanGroups(graph);
  const problems = groupsComeFirst ? [...ofGroups, ...warnings] : [...warnings, ...ofGroups];
  const [lead = groups.lead, ...details] = [...outages, ...problems, ...notes];
  return { isWarning: groups.isWarning || outages.length + warnings.length > 0, lead, details };
}

function hasWorseProblemThanGroups({ otherProblems, readings }: FlowGraph): boolean {
  return (otherProblems[0]?.rank ?? Infinity) < (readings[0]?.problem?.rank ?? Infinity);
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
  const stopped = toGroupIds(
    readings.filter(({ status, isUnmeasured }) => status === 'stopped' && !isUnmeasured),
  );
  const attention =
    troubled.size === 0
      ? l10n.t('No group has a warning.')
      : l10n.t('Needs attention: {0}.', listNames(troubled));
  return stopped.size === 0 ? attention : `${attention} ${l10n.t('Stopped: {0}.', listNames(stopped))}`;
}

function describeGroups(
  graph: FlowGraph,
  { isNarrowed, completeness }: FlowCluster,
  numbers: NumberFormatter,
): Headline {
  const { readings } = graph;
  const total = toGroupIds(readings).size;
  const readers = graph.edges.flatMap((edge) => edge.readers ?? []);
  const gap = explainIncompleteList('groups', completeness.groups, l10n);
  if (total === 0 && gap !== undefined && !isNarrowed)
    return { isWarning: false, lead: l10n.t('No visible consumer group is reading.'), details: [gap] };
  if (total === 0 && readers.some(({ status }) => status === 'fetching'))
    return { isWarning: false, lead: l10n.t('Only consumers without a group are reading.'), details: [] };
  if (total === 0 && isNarrowed)
    return { isWarning: false, lead: l10n.t('No known group reads the topics in the focus.'), details: [] };
  if (total === 0) return { isWarning: false, lead: l10n.t('No consumer group is reading.'), details: [] };
  const count = (some: readonly FlowReading[]): [string, string] => [
    numbers.count(toGroupIds(some).size),
    numbers.count(total),
  ];
  const troubled = readings.filter(({ needsAttention }) => needsAttention);
  if (troubled.length > 0) {
    const lead = l10n.t('Groups that need attention: {0} of {1}.', ...count(troubled));
    return { isWarning: true, lead, details: describeFirst(troubled) };
  }
  const known = readings.filter((reading) => !isUnknown(reading));
  const inactive = known.filter((reading) => isInactive(reading, graph));
  if (inactive.length > 0) {
    const lead = l10n.t('Groups that are not reading: {0} of {1}.', ...count(inactive));
    return { isWarning: false, lead, details: describeFirst(inactive) };
  }
  const active = readings.filter(isWorking);
  const unknown = readings.filter(
    (reading) => isUnknown(reading) || (isWorking(reading) && reading.waiting === undefined),
  );
  if (unknown.length > 0) {
    const lead = l10n.t('Groups whose lag is unknown: {0} of {1}.', ...count(unknown));
    return { isWarning: false, lead, details: [] };
  }
  const slowest = active.reduce((a, b) => ((b.waiting ?? 0) > (a.waiting ?? 0) ? b : a));
  const { groupId, waiting = 0 } = slowest;
  const noLag = gap === undefined ? l10n.t('No group has lag.') : l10n.t('No visible group has lag.');
  if (waiting === 0 && listTopics(graph).every(({ rate }) => rate === 0)) {
    const details = [noLag];
    return { isWarning: false, lead: l10n.t('No messages are being published.'), details };
  }
  const lag = waiting === 0 ? noLag : l10n.t('Highest lag: {0} ({1}).', numbers.count(waiting), groupId);
  return {
    isWarning: false,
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

function describeFirst(readings: readonly FlowReading[]): readonly string[] {
  return readings
    .slice(0, 1)
    .map((reading) => `${reading.groupId}: ${reading.problem?.label ?? describeReadingStatus(reading)}.`);
}

/** These come first, because they can cause every other warning. */
function listOutages(graph: FlowGraph, { staleGroups }: FlowCluster, numbers: NumberFormatter): string[] {
  const outages: string[] = [];
  const offline = new Set(
    listTopics(graph)
      .filter(({ outage }) => outage !== undefined)
      .map(({ name }) => name),
  );
  if (offline.size > 0) outages.push(l10n.t('Topics with offline partitions: {0}.', listNames(offline)));
  if (staleGroups.length > 0)
    outages.push(
      l10n.t('Groups whose coordinator is not responding: {0}.', numbers.count(staleGroups.length)),
    );
  return outages;
}

function listWarnings(graph: FlowGraph, numbers: NumberFormatter): string[] {
  const warnings: string[] = [];
  const [problem, ...moreProblems] = graph.otherProblems;
  if (problem?.name === '') warnings.push(l10n.t('Needs attention: {0}.', problem.label));
  else if (problem !== undefined) warnings.push(`${problem.name}: ${problem.label}.`);
  if (moreProblems.length > 0)
    warnings.push(l10n.t('Other problems: {0}.', numbers.count(moreProblems.length)));
  for (const { name, mismatchedWith = '' } of listTopics(graph))
    if (name < mismatchedWith) warnings.push(l10n.t('Mismatched topics: {0} and {1}.', name, mismatchedWith));
  const deadLetterTopics = listTopics(graph).flatMap(
    (topic): readonly Pick<TopicNode, 'messageCount' | 'facts'>[] =>
      topic.isDeadLetter ? [topic] : listDeadLetters(topic),
  );
  const deadLetters = deadLetterTopics.reduce((sum, { messageCount = 0 }) => sum + messageCount, 0);
  const prefix = deadLetterTopics.some(({ facts }) => facts?.isApproximate) ? '~' : '';
  if (deadLetters > 0) warnings.push(l10n.t('Dead letters: {0}.', prefix + numbers.count(deadLetters)));
  const reason = describeReason(graph.latestDeadLetters?.[0]);
  if (deadLetters > 0 && reason !== undefined)
    warnings.push(l10n.t('Latest reason: {0}.', reason.replace(/\.$/, '')));
  return warnings;
}

function listNotes(graph: FlowGraph, numbers: NumberFormatter): readonly string[] {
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
