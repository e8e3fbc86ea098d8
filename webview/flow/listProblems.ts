/** Ranks the problems of a graph. The headline names the first one, and the picture opens on it. */
import * as l10n from '@vscode/l10n';
import type {
  FlowGraph,
  FlowProblem,
  FlowReading,
  ServiceNode,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';
import { describeReading, describeReason } from './describeState.ts';
import { listDeadLetters, listServices, listTopics } from './flowRows.ts';
import type { StoppedBox } from './stoppedBoxes.ts';

export interface ListedProblem {
  /** A clause without a full stop. */
  readonly text: string;
  /** The reason or the evidence, in sentences. */
  readonly explanation?: string | undefined;
  /** True if there is no evidence of harm. The user may have stopped a group on purpose. */
  readonly isNote?: boolean;
  readonly nodeId?: string | undefined;
  /** The problem opens this group in Groups, or else `topic` in Messages. */
  readonly groupId?: string;
  readonly topic?: string | undefined;
}

/** Outages come first, because they can cause every other problem. A group or a box counts once. */
export function listProblems(
  graph: FlowGraph,
  staleGroups: readonly string[],
  numbers: NumberFormatter,
  boxes: readonly StoppedBox[],
): ListedProblem[] {
  const boxByGroup = new Map(boxes.flatMap((box) => box.node.groups.map(({ id }) => [id, box])));
  const worst = new Map<StoppedBox | string, ListedProblem>();
  for (const reading of graph.readings) {
    const isProblem = reading.needsAttention || hasStoppedWithLag(reading);
    const box = boxByGroup.get(reading.groupId);
    const key = box ?? reading.groupId;
    if (isProblem && !worst.has(key)) worst.set(key, toGroupProblem(reading, box));
  }
  const groups = [...worst.values()];
  const groupRank = graph.readings[0]?.problem?.rank ?? Infinity;
  const toProblem = (finding: FlowProblem): ListedProblem => toOtherProblem(finding, graph);
  return [
    ...listOutages(graph, staleGroups, numbers),
    ...graph.otherProblems.filter(({ rank }) => rank < groupRank).map(toProblem),
    ...groups.filter(({ isNote }) => !isNote),
    ...graph.otherProblems.filter(({ rank }) => rank >= groupRank).map(toProblem),
    ...listMismatches(graph),
    ...listServiceDeadLetters(graph, numbers),
    ...listTopicDeadLetters(graph, numbers),
    ...groups.filter(({ isNote }) => isNote),
  ];
}

/** Returns a text such as "4 dead letters". A lower bound also names the total of its topics. */
export function describeServiceDeadLetters(
  { deadLetters = [] }: ServiceNode,
  numbers: NumberFormatter,
): string {
  const count = sumCounts(deadLetters);
  if (!isLowerBound(deadLetters)) return describeDeadLetterCount(numbers.count(count));
  const total = countTopicMessages(deadLetters);
  if (total === undefined || total <= count) return describeDeadLetterCount(`${numbers.count(count)}+`);
  return l10n.t('at least {0} of {1} dead letters', numbers.count(count), numbers.count(total));
}

export function isLowerBound(deadLetters: ServiceNode['deadLetters'] = []): boolean {
  return deadLetters.some(({ isPartial }) => isPartial);
}

/** Counts a topic once, even if several groups have dead letters in it. */
function countTopicMessages(deadLetters: ServiceNode['deadLetters'] = []): number | undefined {
  const counts = new Map(deadLetters.map(({ topic, messageCount }) => [topic, messageCount]));
  let total = 0;
  for (const count of counts.values()) {
    if (count === undefined) return undefined;
    total += count;
  }
  return total;
}

export function describeDeadLetterCount(count: string): string {
  return count === '1' ? l10n.t('1 dead letter') : l10n.t('{0} dead letters', count);
}

function hasStoppedWithLag({ status, isUnmeasured, waiting = 0 }: FlowReading): boolean {
  return status === 'stopped' && !isUnmeasured && waiting > 0;
}

function toGroupProblem(reading: FlowReading, box: StoppedBox | undefined): ListedProblem {
  const { groupId, topic, service, problem, needsAttention } = reading;
  // The problem has no node, so that the picture does not open on the box.
  if (box)
    return { text: `${box.topic}: ${box.node.name}`, isNote: !box.node.needsAttention, groupId, topic };
  const text = describeReading(reading);
  return { text, explanation: problem?.message, isNote: !needsAttention, nodeId: service, groupId, topic };
}

function toOtherProblem({ name, label, message }: FlowProblem, { nodes }: FlowGraph): ListedProblem {
  const node = nodes.find(({ problem }) => problem?.name === name);
  return {
    text: name === '' ? label : `${name}: ${label}`,
    explanation: message,
    nodeId: node?.id,
    topic: node?.state === 'exists' ? node.name : undefined,
  };
}

function listOutages(
  graph: FlowGraph,
  staleGroups: readonly string[],
  numbers: NumberFormatter,
): ListedProblem[] {
  const outages = listTopics(graph)
    .filter(({ outage }) => outage !== undefined)
    .map(({ id, name }): ListedProblem => ({ text: l10n.t('{0} has offline partitions', name), nodeId: id }));
  if (staleGroups.length > 0) {
    const count = numbers.count(staleGroups.length);
    outages.push({ text: l10n.t('Groups whose coordinator is not responding: {0}', count) });
  }
  return outages;
}

function listMismatches(graph: FlowGraph): ListedProblem[] {
  return listTopics(graph).flatMap(({ id, name, mismatchedWith = '' }) => {
    if (name >= mismatchedWith) return [];
    return { text: l10n.t('Mismatched topics: {0} and {1}', name, mismatchedWith), nodeId: id };
  });
}

function listServiceDeadLetters(graph: FlowGraph, numbers: NumberFormatter): ListedProblem[] {
  const services = listServices(graph).toSorted(
    (a, b) => sumCounts(b.deadLetters) - sumCounts(a.deadLetters),
  );
  return services.flatMap((service) => {
    const topic = service.deadLetters?.[0]?.topic;
    if (topic === undefined) return [];
    const text = l10n.t('{0} has {1}', service.name, describeServiceDeadLetters(service, numbers));
    return { text, explanation: explainDeadLetters(topic, graph), nodeId: service.id, topic };
  });
}

/** Lists each dead-letter topic that has more messages than the services account for. */
function listTopicDeadLetters(graph: FlowGraph, numbers: NumberFormatter): ListedProblem[] {
  const attributed = listServices(graph).flatMap(({ deadLetters = [] }) => deadLetters);
  const problems: ListedProblem[] = [];
  for (const node of listTopics(graph)) {
    for (const { name, messageCount = 0, facts } of node.isDeadLetter ? [node] : listDeadLetters(node)) {
      const shares = attributed.filter(({ topic }) => topic === name);
      if (messageCount <= sumCounts(shares)) continue;
      const count = (facts?.isApproximate ? '~' : '') + numbers.count(messageCount);
      const text = l10n.t('{0} has {1}', name, describeDeadLetterCount(count));
      problems.push({ text, explanation: explainDeadLetters(name, graph), nodeId: node.id, topic: name });
    }
  }
  return problems;
}

/** The text names the topic, because its newest message can belong to any group. */
function explainDeadLetters(name: string, { latestDeadLetters }: FlowGraph): string | undefined {
  const letter = latestDeadLetters?.find(({ topic }) => topic === name);
  const reason = describeReason(letter);
  const text = reason && l10n.t('Latest reason in {0}: {1}.', name, reason.replace(/\.$/, ''));
  if (!letter?.hasUnchecked) return text;
  return [text, l10n.t('Older dead letters in {0} were not checked for their group.', name)]
    .filter(Boolean)
    .join(' ');
}

function sumCounts(deadLetters: ServiceNode['deadLetters'] = []): number {
  return deadLetters.reduce((sum, { count }) => sum + count, 0);
}
