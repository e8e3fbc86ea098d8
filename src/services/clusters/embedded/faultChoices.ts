/**
 * The faults that the UI offers for each API, with descriptions of their effect on an application. Pure. The
 * cluster validates a fault again.
 */
import type { Localizer } from '../../../base/localizer.ts';
import type { ErrorName, Fault, FaultableApi, FaultEffect } from '../../../cluster/server/control.ts';

/** The errors that Kafka can return for each API. The errors that are most useful for learning come first. */
const errorsByApi: Readonly<Record<FaultableApi, readonly ErrorName[]>> = {
  Produce: [
    'NOT_ENOUGH_REPLICAS',
    'NOT_LEADER_OR_FOLLOWER',
    'REQUEST_TIMED_OUT',
    'MESSAGE_TOO_LARGE',
    'TOPIC_AUTHORIZATION_FAILED',
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
    'KAFKA_STORAGE_ERROR',
  ],
  Fetch: [
    'NOT_LEADER_OR_FOLLOWER',
    'OFFSET_OUT_OF_RANGE',
    'TOPIC_AUTHORIZATION_FAILED',
    'CORRUPT_MESSAGE',
    'KAFKA_STORAGE_ERROR',
  ],
  ListOffsets: ['NOT_LEADER_OR_FOLLOWER', 'UNKNOWN_TOPIC_OR_PARTITION', 'TOPIC_AUTHORIZATION_FAILED'],
  Metadata: [],
  FindCoordinator: ['COORDINATOR_NOT_AVAILABLE', 'GROUP_AUTHORIZATION_FAILED'],
  JoinGroup: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'NOT_COORDINATOR',
    'UNKNOWN_MEMBER_ID',
    'GROUP_MAX_SIZE_REACHED',
    'GROUP_AUTHORIZATION_FAILED',
  ],
  SyncGroup: ['REBALANCE_IN_PROGRESS', 'UNKNOWN_MEMBER_ID', 'NOT_COORDINATOR'],
  Heartbeat: ['REBALANCE_IN_PROGRESS', 'UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION', 'NOT_COORDINATOR'],
  OffsetCommit: ['REBALANCE_IN_PROGRESS', 'ILLEGAL_GENERATION', 'UNKNOWN_MEMBER_ID', 'NOT_COORDINATOR'],
  OffsetFetch: ['COORDINATOR_LOAD_IN_PROGRESS', 'NOT_COORDINATOR', 'GROUP_AUTHORIZATION_FAILED'],
  InitProducerId: ['COORDINATOR_LOAD_IN_PROGRESS', 'CLUSTER_AUTHORIZATION_FAILED'],
  CreateTopics: ['POLICY_VIOLATION', 'TOPIC_AUTHORIZATION_FAILED', 'REQUEST_TIMED_OUT'],
  DeleteTopics: ['TOPIC_AUTHORIZATION_FAILED', 'TOPIC_DELETION_DISABLED', 'REQUEST_TIMED_OUT'],
};

/** Errors that Kafka marks as retriable. Clients retry automatically. */
const retriableErrors: ReadonlySet<ErrorName> = new Set([
  'NOT_ENOUGH_REPLICAS',
  'NOT_LEADER_OR_FOLLOWER',
  'REQUEST_TIMED_OUT',
  'KAFKA_STORAGE_ERROR',
  'CORRUPT_MESSAGE',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
]);

/** Errors after which a client rejoins its group. */
const rejoinErrors: ReadonlySet<ErrorName> = new Set([
  'REBALANCE_IN_PROGRESS',
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
]);

/** Represents the delay effect in the wizard until the user has entered a duration. */
export const delayPlaceholder = { kind: 'delay', delayMs: 0 } as const;

export interface EffectChoice {
  readonly effect: FaultEffect;
  readonly label: string;
  readonly description: string;
}

/** Returns the APIs in display order, each with a description of its use. */
export function apiChoices(
  l10n: Localizer,
): readonly { readonly api: FaultableApi; readonly description: string }[] {
  const descriptions: Readonly<Record<FaultableApi, string>> = {
    Produce: l10n.t('producers send messages'),
    Fetch: l10n.t('consumers read messages'),
    JoinGroup: l10n.t('consumers join a group'),
    SyncGroup: l10n.t('consumers get their partition assignment'),
    Heartbeat: l10n.t('consumers send heartbeats'),
    OffsetCommit: l10n.t('consumers commit offsets'),
    OffsetFetch: l10n.t('consumers fetch their committed offsets'),
    FindCoordinator: l10n.t('clients find the group coordinator'),
    Metadata: l10n.t('clients fetch topics, partition leaders, and brokers'),
    ListOffsets: l10n.t('clients look up offsets: earliest, latest, or by time'),
    InitProducerId: l10n.t('idempotent producers get a producer ID'),
    CreateTopics: l10n.t('admin clients create topics'),
    DeleteTopics: l10n.t('admin clients delete topics'),
  };
  return Object.entries(descriptions).map(([api, description]) => ({
    api: api as FaultableApi,
    description,
  }));
}

export function effectChoices(api: FaultableApi, l10n: Localizer): readonly EffectChoice[] {
  const connectionEffects: readonly EffectChoice[] = [
    {
      effect: { kind: 'dropResponse' },
      label: l10n.t('Drop the response'),
      description: l10n.t('the request is processed, but the client gets no response'),
    },
    {
      effect: { kind: 'disconnect' },
      label: l10n.t('Close the connection'),
      description: l10n.t('the request is not processed; the client reconnects and retries'),
    },
    {
      effect: delayPlaceholder,
      label: l10n.t('Delay the request…'),
      description: l10n.t('shows whether client timeouts are long enough'),
    },
  ];
  const errors = errorsByApi[api].map(
    (error): EffectChoice => ({
      effect: { kind: 'error', error },
      label: error,
      description: describeClientReaction(error, l10n),
    }),
  );
  const duplicate: EffectChoice = {
    effect: { kind: 'duplicate' },
    label: l10n.t('Deliver messages twice'),
    description: l10n.t('each message is written twice; shows whether consumers are idempotent'),
  };
  return [...errors, ...connectionEffects, ...(api === 'Produce' ? [duplicate] : [])];
}

/**
 * Describes an active fault in one line: its API, effect, percentage and scope, and the number of requests
 * that it will still affect.
 */
export function describeFault(fault: Fault, l10n: Localizer): string {
  const { api, effect, times, percent, topic, group, clientId } = fault;
  const effectText = [
    describeEffect(effect, l10n),
    ...(percent === undefined ? [] : [l10n.t('{0}% of requests', percent)]),
    ...(topic === undefined ? [] : [l10n.t('topic {0}', topic)]),
    ...(group === undefined ? [] : [l10n.t('group {0}', group)]),
    ...(clientId === undefined ? [] : [l10n.t('client ID {0}', clientId)]),
  ].join(', ');
  return times === undefined
    ? `${api}: ${effectText}`
    : l10n.t('{0}: {1} ({2} left)', api, effectText, times);
}

function describeEffect(effect: FaultEffect, l10n: Localizer): string {
  switch (effect.kind) {
    case 'error':
      return effect.error;
    case 'disconnect':
      return l10n.t('connection closed');
    case 'dropResponse':
      return l10n.t('response dropped');
    case 'duplicate':
      return l10n.t('messages written twice');
    case 'delay':
      return l10n.t('delayed {0} ms', effect.delayMs);
  }
}

function describeClientReaction(error: ErrorName, l10n: Localizer): string {
  if (rejoinErrors.has(error)) return l10n.t('the client rejoins its group');
  return retriableErrors.has(error)
    ? l10n.t('clients retry automatically')
    : l10n.t('returned to the application');
}
