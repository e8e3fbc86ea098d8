/** The texts of the nodes and arrows. The picture shows a short text, and the tooltip has all facts. */

import * as l10n from '@vscode/l10n';
import { explainStandaloneReader } from '../../../src/cluster/diagnosis/history/describeReader.ts';
import {
  describeNotableStatus,
  explainUnsubscribed,
} from '../../../src/cluster/diagnosis/progress/describeProgress.ts';
import type {
  FlowEdge,
  FlowNode,
  FlowReading,
  FoldedTopic,
  ServiceMatch,
  ServiceNode,
  TopicNode,
} from '../../../src/views/dashboard/dashboardProtocol.ts';
import { numbers } from '../../state/state.ts';
import { describeProcessState } from '../../texts/describeProcessState.ts';
import { describeFlowReader } from '../describeReaders.ts';
import { describeMissingService } from '../describeScan.ts';
import { describeConnector, describeOutage, describeReadingStatus, isStopped } from '../describeState.ts';
import {
  describeLastSeen,
  describeUnresolvedUse,
  explainInference,
  explainInferredEdge,
  explainMismatch,
} from '../describeUncertainty.ts';
import { describeServiceDeadLetters, isLowerBound } from '../listProblems.ts';

const maxListedItems = 8;

/** Returns the line below a node's name. */
export function summarizeNode(node: FlowNode): string {
  return node.type === 'topic' ? summarizeTopic(node, formatShortCount) : summarizeService(node);
}

/** Returns the lines of a node's tooltip and accessible name. */
export function describeNode(node: FlowNode): string[] {
  const lines = node.type === 'topic' ? describeTopic(node) : describeService(node);
  if (node.needsAttention) lines.push(l10n.t('Needs attention'));
  return [...lines, ...limitList(node.foldedTopics.map(describeFoldedTopic))];
}

export function isInferred(node: FlowNode): boolean {
  return node.type === 'service' && describeInferences(node).length > 0;
}

/**
 * Returns the two lines of an arrow's label: the highest lag of its groups, and the status of the worst one.
 * The status is undefined if that group is simply reading.
 */
export function summarizeReading(
  worst: FlowReading,
  others: readonly FlowReading[] = [],
): { lag: string; status: string | undefined } {
  // An unknown lag outranks only 0.
  const rankLag = ({ waiting }: FlowReading): number => waiting ?? 0.5;
  const slowest = others.reduce((a, b) => (rankLag(b) > rankLag(a) ? b : a), worst);
  const status = worst.isUnmeasured ? describeReadingStatus(worst) : describeNotableStatus(worst, l10n);
  // Next to a warning icon, the label has no room for "unknown".
  const isTooLong = worst.needsAttention && slowest.waiting === undefined;
  const lag = isTooLong ? l10n.t('lag {0}', '?') : describeLag(slowest, formatShortCount);
  if (isStopped(worst)) return { lag, status };
  return { lag, status: worst.problem?.label ?? status };
}

/** Returns the lines of an arrow's tooltip and accessible name. */
export function describeEdge(
  { direction, isSeen, isInferred, isUnsubscribed, lastSeenAt, readings, readers = [] }: FlowEdge,
  service: string,
  topic: string,
): string[] {
  if (isUnsubscribed) return [explainUnsubscribed(service, topic, l10n)];
  const lines = [describeDirection(direction, isSeen, service, topic)];
  if (lastSeenAt !== undefined) lines.push(l10n.t('Remembered, {0}', describeLastSeen(lastSeenAt)));
  else if (!isSeen) lines.push(l10n.t('Only in the code'));
  if (isInferred) lines.push(l10n.t('Inferred for {0}: {1}', service, explainInferredEdge()));
  const groups = readings.map((reading) => {
    const progress = `${describeLag(reading, formatCount)}, ${describeReadingStatus(reading)}`;
    const line = l10n.t('Group {0}: {1}', reading.groupId, progress);
    return reading.problem === undefined ? line : `${line}\n${reading.problem.message}`;
  });
  lines.push(...limitList([...groups, ...readers.map(describeFlowReader)]));
  if (readers.length > 0) lines.push(explainStandaloneReader(l10n));
  return lines;
}

function describeDirection(
  direction: FlowEdge['direction'],
  isSeen: boolean,
  service: string,
  topic: string,
): string {
  if (direction === 'reads') return l10n.t('{0} reads {1}', service, topic);
  if (direction === 'publishes') return l10n.t('{0} publishes to {1}', service, topic);
  if (isSeen) return l10n.t('{0} has used {1}, but the direction is unknown', service, topic);
  return l10n.t('{0} uses {1}, but the code does not show the direction', service, topic);
}

function describeLag({ waiting, isApproximate }: FlowReading, format: (count: number) => string): string {
  if (waiting === undefined) return l10n.t('lag unknown');
  return l10n.t('lag {0}', `${isApproximate ? '~' : ''}${format(waiting)}`);
}

function describeTopic(topic: TopicNode): string[] {
  const state =
    topic.state === 'missing'
      ? l10n.t('The code uses this topic, but the cluster does not have it.')
      : summarizeTopic(topic, formatCount);
  const lines = [l10n.t('Topic {0}', topic.name), state];
  if (topic.mismatchedWith !== undefined) lines.push(explainMismatch(topic.name, topic.mismatchedWith));
  return topic.problem === undefined ? lines : [...lines, topic.problem.message];
}

function summarizeTopic(
  { state, outage, messageCount, facts, rate = 0 }: TopicNode,
  format: (count: number) => string,
): string {
  if (state === 'missing') return l10n.t('missing');
  if (state === 'denied') return l10n.t('no Describe permission');
  if (state === 'unknown') return l10n.t('in the code');
  if (outage !== undefined) return describeOutage(outage);
  if (messageCount === undefined) return l10n.t('count unknown');
  const number = `${facts?.isApproximate ? '~' : ''}${format(messageCount)}`;
  const count = number === '1' ? l10n.t('1 message') : l10n.t('{0} messages', number);
  return rate > 0 ? `${count} · ${l10n.t('{0}/s', formatRate(rate))}` : count;
}

function describeService(service: ServiceNode): string[] {
  const titles = {
    code: l10n.t('Service {0}', service.name),
    connector: l10n.t('Connector {0}', service.name),
    group: l10n.t('Group {0}', service.name),
    client: l10n.t('Client {0}', service.name),
  };
  const lines = [
    titles[service.origin],
    listServiceFacts(service).join(', '),
    ...limitList(describeInferences(service)),
    ...limitList((service.unresolvedUses ?? []).map(describeUnresolvedUse)),
  ];
  if (isLowerBound(service.deadLetters))
    lines.push(l10n.t('For some dead letters, the group that failed is unknown.'));
  return service.problem === undefined ? lines : [...lines, service.problem.message];
}

function summarizeService(service: ServiceNode): string {
  // A node has no room for the total, and a lower bound alone would seem to contradict the topic's count.
  if (isLowerBound(service.deadLetters)) return l10n.t('dead letters');
  // "running, but silent" does not fit into a node, and would seem to contradict a stopped group.
  const hasStoppedGroup = service.groups.length > 0 && service.consumerCount === 0;
  const [fact = ''] = listServiceFacts(service, hasStoppedGroup ? l10n.t('no consumer') : l10n.t('silent'));
  return fact;
}

/** Returns at least one fact. The most important one is first. */
function listServiceFacts(service: ServiceNode, silentText = describeProcessState('silent')): string[] {
  const { origin, state, processState, consumerCount, publishRate = 0 } = service;
  const facts: string[] = [];
  if (service.deadLetters !== undefined) facts.push(describeServiceDeadLetters(service, numbers.value));
  if (origin === 'connector') facts.push(describeConnector(service));
  else if (processState === 'silent') facts.push(silentText);
  else if (processState !== undefined) facts.push(describeProcessState(processState));
  else if (state === 'notRunning') facts.push(l10n.t('not running'));
  if (origin === 'group' || origin === 'client') facts.push(describeMissingService());
  if (consumerCount === 1) facts.push(l10n.t('1 consumer'));
  if (consumerCount > 1) facts.push(l10n.t('{0} consumers', formatCount(consumerCount)));
  if (publishRate > 0) facts.push(l10n.t('publishes {0}/s', formatRate(publishRate)));
  if (facts.length === 0) facts.push(state === 'running' ? l10n.t('running') : l10n.t('state unknown'));
  return facts;
}

function describeInferences({ groups, clients, inferredTopics = [] }: ServiceNode): string[] {
  return [
    ...[...groups, ...clients].flatMap(({ id, match }) => describeInference(id, match) ?? []),
    ...inferredTopics.map((topic) => l10n.t('Inferred for {0}: {1}', topic, explainInferredEdge())),
  ];
}

function describeInference(id: string, match: ServiceMatch | undefined): string | undefined {
  const reason = explainInference(match);
  return reason && l10n.t('Inferred for {0}: {1}', id || 'client.id=""', reason);
}

function describeFoldedTopic({ name, kind, messageCount }: FoldedTopic): string {
  const kinds = {
    retry: l10n.t('Retry topic {0}', name),
    deadLetter: l10n.t('Dead-letter topic {0}', name),
    connect: l10n.t('Topic {0}', name),
    streams: l10n.t('Streams topic {0}', name),
  };
  return messageCount === undefined ? kinds[kind] : `${kinds[kind]}: ${formatCount(messageCount)}`;
}

function limitList(lines: readonly string[]): readonly string[] {
  if (lines.length <= maxListedItems) return lines;
  return [...lines.slice(0, maxListedItems), l10n.t('and {0} more', lines.length - maxListedItems)];
}

function formatCount(count: number): string {
  return numbers.value.count(count);
}

function formatShortCount(count: number): string {
  return numbers.value.shortCount(count);
}

/** A slow rate keeps its decimal, so that it is not shown as 0. */
function formatRate(rate: number): string {
  return rate < 0.95 ? numbers.value.rate(Math.max(rate, 0.1)) : formatShortCount(rate);
}
