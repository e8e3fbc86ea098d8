/**
 * Reports a group that cannot process a message. A slow consumer also commits nothing, so the rule needs more
 * evidence: retries, restarts, or a message that differs from its neighbours. It blames the message
 * only with evidence against it, because a consumer also retries while its database is down.
 */

import type { Localizer } from '../../../base/localizer.ts';
import { getClientLibrary } from '../clientFamily.ts';
import { isSamePartition } from '../clusterState.ts';
import { type Difference, type Outlier, typeHeader } from '../consumers/outlier.ts';
import { type Consumers, keepOnePerGroup, type Stall } from '../consumers/stalls.ts';
import type { Reader } from '../history/reader.ts';
import { describePayload, describePayloads } from '../payloadKind.ts';
import { isStreamsApplication, maxCommitDelayMs } from '../progress/judgePartition.ts';
import { listSeeks } from '../progress/listRedeliveries.ts';
import { minLoopRestarts } from '../progress/partitionHistory.ts';
import {
  describeSuspects,
  listUncommitted,
  type MessageRange,
  singleOutMessage,
} from '../progress/singleOutMessage.ts';
import type { Explanation, Finding, Problem, Rule, Subject } from '../rule.ts';

interface Symptom {
  /** `waiting`: the member is alive. `stopped`: it disconnected after it received the message. */
  readonly symptom: 'retries' | 'restarts' | 'waiting' | 'stopped';
  /** The number of deliveries or restarts. */
  readonly count?: number;
  readonly outlier?: Outlier | undefined;
  /** True if a consumer that skips invalid messages without a commit would look the same. */
  readonly mayHaveSkipped?: boolean;
}

export interface StuckEvidence extends Symptom {
  /** The service whose settings require the type header that the message lacks. */
  readonly headerRequiredBy?: string;
  /** The size of a batch that a slow consumer would still be processing. */
  readonly possibleBatchSize?: number | undefined;
  /** The number of uncommitted offsets before the message. Omitted if there is none. */
  readonly uncommittedBefore?: number;
  /** Set if a skip could drop a message that has not failed. These are the messages that can have failed. */
  readonly suspects?: readonly MessageRange[];
  readonly durationMs: number;
  readonly hasCommitted: boolean;
  readonly isLastMessage: boolean;
}

const minDeliveries = 4;
/** A bounded retry rarely exceeds these limits. Spring delivers a message 10 times by default. */
const maxBoundedDeliveries = 11;
const maxBoundedRetryMs = 120_000;
const maxRetryAgeMs = 20_000;
/** A consumer that has run this long since its last restart is not in a crash loop. */
const maxRestartAgeMs = 60_000;
/** A consumer that crashes on a message does not stay connected this long. */
const minReplayMs = 12_000;

export const stuckConsumer: Rule<StuckEvidence> = {
  id: 'stuck-consumer',
  description: 'A consumer cannot process a message, so the later messages of the partition wait.',
  severity: 'error',
  needsActivity: false,
  createCheck: () => ({
    evaluate: ({ now }, consumers) =>
      keepOnePerGroup(
        consumers.stalls
          .flatMap((stall) => toProblem(stall, findSymptom(stall, consumers, now), consumers))
          .sort((a, b) => compareEvidence(a.evidence, b.evidence)),
      ),
  }),
  explain({ subject, evidence }, l10n) {
    const { groupId = '', topic = '', partition = 0, offset = 0 } = subject;
    const { outlier, durationMs, headerRequiredBy } = evidence;
    const blamesMessage = outlier !== undefined || headerRequiredBy !== undefined;
    const seconds = Math.round(durationMs / 1000);
    const batchSize = headerRequiredBy === undefined ? evidence.possibleBatchSize : undefined;
    if (outlier !== undefined && (evidence.mayHaveSkipped || batchSize !== undefined)) {
      const fact = l10n.t(
        'Group {0} has not committed {1}, partition {2}, offset {3}, for {4} s.',
        groupId,
        topic,
        partition,
        offset,
        seconds,
      );
      if (batchSize !== undefined) return explainPossibleBatch(fact, outlier, batchSize, l10n);
      return explainPossibleSkip(fact, outlier, l10n);
    }
    const sentences = [
      l10n.t(
        'Group {0} is stuck at {1}, partition {2}, offset {3}, for {4} s.',
        groupId,
        topic,
        partition,
        offset,
        seconds,
      ),
      outlier && describeDifference(outlier.difference, l10n),
      headerRequiredBy &&
        l10n.t(
          '{0} cannot read a message without a {1} header, because its JSON deserializer has no default type.',
          headerRequiredBy,
          typeHeader,
        ),
      outlier?.publisher && describePublisher(outlier.publisher, l10n),
      describeSymptom(evidence, l10n),
      blamesMessage ? undefined : describeAlternative(evidence, l10n),
    ];
    const message = sentences.filter(Boolean).join(' ');
    return { label: l10n.t('stuck on a message'), message, fix: describeFix(subject, evidence, l10n) };
  },
};

/** Returns the messages that can have failed, if the finding must not offer a skip. */
export function getSuspects({
  rule,
  evidence,
}: Pick<Finding, 'rule' | 'evidence'>): readonly MessageRange[] | undefined {
  return rule === stuckConsumer.id ? (evidence as StuckEvidence).suspects : undefined;
}

/** Sorts outliers first, and then the longest wait, because a retry can also fetch healthy messages. */
function compareEvidence(a: StuckEvidence, b: StuckEvidence): number {
  if (a.outlier || b.outlier) return Number(!a.outlier) - Number(!b.outlier);
  return b.durationMs - a.durationMs;
}

/** Returns undefined if a correct consumer could cause the stall. */
export function findSymptom(stall: Stall, consumers: Consumers, now: number): Symptom | undefined {
  const { backlog, client, readers, restarts, restartedAt = 0 } = stall;
  const [outlier] = backlog.outliers;
  // Another group with the same client ID can retry a later offset, or retry after this member has stopped.
  const lastSuspect = outlier?.offset ?? backlog.firstOffset;
  const retry = listSeeks(readers).findLast(
    ({ offset, count, at }) =>
      count >= minDeliveries &&
      now - at <= maxRetryAgeMs &&
      offset >= (stall.committed ?? 0) &&
      offset <= lastSuspect &&
      !consumers.members.hadLeft(client.memberId, at) &&
      !consumers.members.hadStopped(client.memberId, at),
  );
  if (retry !== undefined && !mayBeBounded(stall, retry.count))
    return { symptom: 'retries', count: retry.count, outlier };
  if (restarts >= minLoopRestarts && now - restartedAt <= maxRestartAgeMs && !isReplaying(stall, now))
    return { symptom: 'restarts', count: restarts + 1, outlier };
  return findSilentFailure(stall, consumers, now);
}

/** Returns true if the consumer may still give up on the message. The group's note reports the retry. */
function mayBeBounded({ backlog, client, durationMs }: Stall, deliveryCount: number): boolean {
  // After its last retry, KafkaJS restarts at the same message.
  if (client.family === 'kafkajs' || backlog.outliers.length > 0) return false;
  return deliveryCount <= maxBoundedDeliveries && durationMs < maxBoundedRetryMs;
}

/** Returns true if a group that has never committed keeps running after it has read the messages again. */
export function isReplaying({ group, readers, backlog, isOwned }: Stall, now: number): boolean {
  const current = readers.at(-1);
  if (group.offsets.length > 0 || !isOwned || backlog.outliers.length > 0 || current === undefined)
    return false;
  return (
    current.isFetching(now) && current.fetchOffset >= backlog.end && now - current.startedAt >= minReplayMs
  );
}

/** Finds an outlier that a consumer has neither retried nor committed. */
function findSilentFailure(stall: Stall, consumers: Consumers, now: number): Symptom | undefined {
  const { backlog, readers, client, group, ownedSince = now } = stall;
  // Eddy's own consumers accept any content.
  if (client.family === 'eddy') return undefined;
  const open = readers.filter(({ connection }) => !connection.isClosed);
  const last = readers.at(-1);
  if (last !== undefined && open.length === 0) return findCrash(stall, last, consumers);
  const outlier = backlog.outliers.find(({ offset }) => offset === backlog.firstOffset);
  if (outlier === undefined || consumers.members.isSilent(client.memberId, now)) return undefined;
  if (Math.min(stall.durationMs, now - ownedSince) < stall.allowedDelayMs) return undefined;
  if (last === undefined) return { symptom: 'waiting', outlier, mayHaveSkipped: hasOnlyOutliers(stall) };
  // A paused partition is not fetched.
  if (!open.some((reader) => reader.hasReceived(outlier.offset))) return undefined;
  const hasMovedOn = open.every((reader) => reader.fetchOffset > outlier.offset && reader.isFetching(now));
  // Other clients fetch in the background, even while the application is blocked.
  const fetchesOnDemand = client.family === 'java' || client.family === 'kafkajs';
  // A group that has never committed may store its offsets elsewhere.
  if (hasMovedOn && (fetchesOnDemand || group.offsets.length === 0)) return undefined;
  return { symptom: 'waiting', outlier, mayHaveSkipped: hasMovedOn && hasOnlyOutliers(stall) };
}

/** Returns true if no ordinary message waits, whose commit would show that the consumer has continued. */
function hasOnlyOutliers({ backlog }: Stall): boolean {
  const count = 1 + (backlog.outliers[0]?.repetitions ?? 0);
  return backlog.hasOneMessage || count >= backlog.end - backlog.firstOffset;
}

/** Finds an uncommitted outlier that the consumer received before it disconnected. */
function findCrash(stall: Stall, reader: Reader, { members }: Consumers): Symptom | undefined {
  const { backlog, client, group } = stall;
  const { delivery, connection } = reader;
  // A delivery after the member's last heartbeat or leave went to another group with the same client ID.
  if (delivery === undefined || members.isSilent(client.memberId, delivery.at)) return undefined;
  if (members.hadLeft(client.memberId, delivery.at)) return undefined;
  const hasStoppedPromptly = connection.fetchedAt - delivery.at < maxCommitDelayMs;
  const isSuspect = ({ offset }: Outlier): boolean => {
    if (offset === backlog.firstOffset && group.offsets.length > 0) return true;
    // Kafka Streams commits when it shuts down normally, so any uncommitted message can be the cause.
    return (
      hasStoppedPromptly &&
      (offset === delivery.offset || isStreamsApplication({ ...group, members: [client] }))
    );
  };
  const outlier = backlog.outliers.find((item) => reader.hasReceived(item.offset) && isSuspect(item));
  const mayHaveSkipped = !hasStoppedPromptly && hasOnlyOutliers(stall);
  return outlier && { symptom: 'stopped', outlier, mayHaveSkipped };
}

function toProblem(
  stall: Stall,
  symptom: Symptom | undefined,
  consumers: Consumers,
): readonly Problem<StuckEvidence>[] {
  if (symptom === undefined) return [];
  const { groupId, topic, partition, backlog } = stall;
  const { clientId, family } = stall.client;
  const offset = symptom.outlier?.offset ?? backlog.firstOffset;
  const suspects = listSuspects(stall, offset, symptom, consumers);
  const evidence = toStuckEvidence(stall, symptom);
  return [
    {
      key: groupId,
      subject: { role: 'consumer', groupId, topic, partition, offset, clientId, family },
      evidence: suspects === undefined ? evidence : { ...evidence, suspects },
    },
  ];
}

/** Returns undefined if the message is singled out, and no uncommitted message precedes it. */
function listSuspects(
  stall: Stall,
  offset: number,
  { outlier }: Symptom,
  { groups }: Consumers,
): readonly MessageRange[] | undefined {
  if (outlier?.offset === stall.backlog.firstOffset) return undefined;
  const partitions = groups.find(({ groupId }) => groupId === stall.groupId)?.partitions ?? [];
  const message = singleOutMessage(partitions);
  if (message?.offset === offset && isSamePartition(message, stall)) return undefined;
  return listUncommitted(partitions);
}

export function toStuckEvidence(stall: Stall, symptom: Symptom): StuckEvidence {
  const { durationMs, committed, backlog } = stall;
  const mayBeSlow = symptom.symptom === 'waiting' && !symptom.mayHaveSkipped;
  const uncommittedBefore = (symptom.outlier?.offset ?? backlog.firstOffset) - backlog.firstOffset;
  return {
    ...symptom,
    ...(uncommittedBefore > 0 && { uncommittedBefore }),
    possibleBatchSize: mayBeSlow ? stall.possibleBatchSize : undefined,
    durationMs,
    hasCommitted: committed !== undefined,
    isLastMessage: backlog.hasOneMessage,
  };
}

function explainPossibleSkip(fact: string, { difference, publisher }: Outlier, l10n: Localizer): Explanation {
  const sentences = [
    fact,
    describeDifference(difference, l10n),
    publisher && describePublisher(publisher, l10n),
    l10n.t('The consumer may be blocked by this message, or may have skipped it without a commit.'),
  ];
  return {
    label: l10n.t('message not committed'),
    message: sentences.filter(Boolean).join(' '),
    fix: l10n.t(
      "Check the consumer's log, or publish a valid message to this partition. If the group commits that one, it is not blocked, and only needs to commit the messages that it skips.",
    ),
  };
}

function explainPossibleBatch(
  fact: string,
  { difference, publisher }: Outlier,
  batchSize: number,
  l10n: Localizer,
): Explanation {
  const sentences = [
    fact,
    describeDifference(difference, l10n),
    publisher && describePublisher(publisher, l10n),
    l10n.t(
      'The consumer may be blocked, or may still be processing a batch of up to {0} messages.',
      batchSize,
    ),
  ];
  return {
    label: l10n.t('slow or blocked'),
    message: sentences.filter(Boolean).join(' '),
    fix: l10n.t("Check the consumer's log. Skip the message only if the consumer fails on it."),
  };
}

function describeDifference(difference: Difference, l10n: Localizer): string {
  if (difference.type === 'missingTypeHeader')
    return l10n.t(
      'That message has no {0} header, while {1} other messages have one.',
      typeHeader,
      difference.otherCount,
    );
  const { payload, usualKind, otherCount } = difference;
  const usual = describePayloads({ side: payload.side, kind: usualKind }, l10n);
  return l10n.t(
    'That message has {0}, while {1} other messages have {2}.',
    describePayload(payload, l10n),
    otherCount,
    usual,
  );
}

function describePublisher({ clientId, family }: NonNullable<Outlier['publisher']>, l10n: Localizer): string {
  return family === 'eddy'
    ? l10n.t('It was published from the dashboard, a .kafka file or the command line.')
    : l10n.t('It was published by the client {0}.', clientId);
}

function describeSymptom({ symptom, count = 0 }: Symptom, l10n: Localizer): string {
  switch (symptom) {
    case 'retries':
      return l10n.t('The consumer has received the message {0} times.', count);
    case 'restarts':
      return l10n.t('The consumer has restarted {0} times without a commit.', count);
    case 'stopped':
      return l10n.t('The consumer disconnected after it received the message.');
    case 'waiting':
      return l10n.t('The consumer is still a member, so it probably fails on this message.');
  }
}

function describeAlternative(
  { symptom, hasCommitted, isLastMessage }: StuckEvidence,
  l10n: Localizer,
): string | undefined {
  if (symptom === 'restarts' && !hasCommitted)
    return l10n.t('It fails on this message or a later one, or it never commits.');
  if (!isLastMessage) return l10n.t('The cause can also be a later message of the same batch.');
  return symptom === 'restarts'
    ? l10n.t('It fails on this last message, or it commits the processed offset instead of the next one.')
    : undefined;
}

function describeFix(subject: Subject, evidence: StuckEvidence, l10n: Localizer): string {
  const { outlier, headerRequiredBy, suspects } = evidence;
  if (outlier === undefined && headerRequiredBy === undefined) {
    if (suspects !== undefined) return describeSuspects(suspects, l10n);
    return l10n.t("Check the consumer's log. Skip the message only if the consumer fails on it.");
  }
  const step =
    suspects === undefined
      ? l10n.t('Skip the message.')
      : `${l10n.t('A skip would also drop the uncommitted messages before this one.')} ${describeSuspects(suspects, l10n)}`;
  return `${step} ${describeHandling(subject, l10n)}`;
}

function describeHandling(subject: Subject, l10n: Localizer): string {
  if (getClientLibrary(subject) === 'nestjs')
    return l10n.t(
      'Catch errors in the @EventPattern or @MessagePattern handler. If an error reaches KafkaJS, it retries the message.',
    );
  switch (subject.family) {
    case 'java':
      return l10n.t(
        'Handle such failures: use ErrorHandlingDeserializer in Spring, a deserialization exception handler in Kafka Streams, or catch the exception and seek() past the message.',
      );
    case 'librdkafka':
      return l10n.t(
        'Handle such failures: catch the error in the poll loop, publish the message to a dead-letter topic, and commit it.',
      );
    case 'kafkajs':
      return l10n.t(
        'Catch errors in eachMessage or eachBatch. If the handler throws, KafkaJS retries the message or stops the consumer.',
      );
    case 'go':
      return l10n.t(
        'Handle the error instead of returning it: publish the message to a dead-letter topic, then mark or commit it.',
      );
    default:
      return l10n.t('Handle such failures: publish the message to a dead-letter topic, and commit it.');
  }
}
