/**
 * Reports a client that keeps receiving an error that only a change of its code or configuration can fix.
 * The errors are listed explicitly, because many non-retriable errors are a normal part of the protocol.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { ErrorName } from '../../../formats/protocol/errors.ts';
import type { ClusterState } from '../clusterState.ts';
import type { BatchSent, ClientActivity, Rejected } from '../events.ts';
import { getSettingName } from '../libraryTerms.ts';
import type { Check, Problem, Rule, Subject } from '../rule.ts';

interface Evidence {
  readonly api: string;
  readonly error: ErrorName;
  readonly count: number;
}

interface Rejections {
  readonly firstAt: number;
  last: Rejected;
  count: number;
}

const causes = {
  MESSAGE_TOO_LARGE: 'size',
  RECORD_LIST_TOO_LARGE: 'size',
  TOPIC_AUTHORIZATION_FAILED: 'permission',
  GROUP_AUTHORIZATION_FAILED: 'permission',
  CLUSTER_AUTHORIZATION_FAILED: 'permission',
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'permission',
  PRODUCER_FENCED: 'fenced',
  INVALID_PRODUCER_EPOCH: 'fenced',
  INVALID_RECORD: 'record',
  INVALID_TIMESTAMP: 'timestamp',
  INVALID_TOPIC_EXCEPTION: 'topicName',
  INVALID_SESSION_TIMEOUT: 'sessionTimeout',
  INCONSISTENT_GROUP_PROTOCOL: 'assignor',
} as const satisfies Partial<Record<ErrorName, string>>;

type Cause = (typeof causes)[keyof typeof causes];

const getCause = (error: ErrorName) => (causes as Partial<Record<ErrorName, Cause>>)[error];

/** Admin APIs are omitted, because tools probe their permissions and report errors themselves. */
const producerApis = /^(?:Produce|Metadata|InitProducerId|Add\w+ToTxn|EndTxn|TxnOffsetCommit)$/;
const consumerApis = /^(?:(?:Share|Offset)?Fetch|OffsetCommit|FindCoordinator|JoinGroup|\w+GroupHeartbeat)$/;

const maxTracked = 1_000;
/** The finding disappears this long after the last error. */
const idleMs = 30_000;
/** A test that expects an error, or the requests in flight of a fenced producer, stay below these limits. */
const minCount = 3;
const minDurationMs = 3_000;
const minBurstCount = 20;

class RejectionCheck implements Check<Evidence> {
  readonly #rejections = new BoundedMap<string, Rejections>(maxTracked);
  #lastBatch: BatchSent | undefined;

  observe(activity: ClientActivity): void {
    if (activity.type === 'batchSent') this.#lastBatch = activity;
    if (activity.type !== 'rejected') return;
    const { at, api, error, client, topic } = activity;
    const cause = getCause(error);
    if (cause === undefined || !(producerApis.test(api) || consumerApis.test(api))) return;
    // Java splits a batch that is too large, and sends the parts again.
    if (cause === 'size' && client.family === 'java' && this.#lastBatch?.messageCount !== 1) return;
    // A fenced producer and a forbidden group receive their error with and without a topic.
    const scope = cause === 'fenced' || /^(?:GROUP|TRANSACTIONAL)_/.test(error) ? '' : (topic ?? '');
    const key = `${client.clientId} ${cause === 'permission' ? error : cause} ${scope}`;
    const rejections = this.#rejections.get(key);
    if (rejections === undefined || at - rejections.last.at >= idleMs) {
      this.#rejections.set(key, { firstAt: at, last: activity, count: 1 });
    } else if (at !== rejections.last.at) {
      // One response can contain the error for many partitions.
      rejections.last = activity;
      rejections.count++;
    }
  }

  evaluate({ now }: ClusterState): readonly Problem<Evidence>[] {
    return [...this.#rejections].flatMap(([key, { firstAt, last, count }]) => {
      const isRepeated = count >= (last.at - firstAt >= minDurationMs ? minCount : minBurstCount);
      if (!isRepeated || now - last.at >= idleMs) return [];
      const { api, error, topic, groupId, client } = last;
      const isProducer = producerApis.test(api) || error === 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED';
      const role = isProducer ? 'producer' : 'consumer';
      const subject = { role, topic, groupId, clientId: client.clientId, family: client.family } as const;
      return { key, subject, evidence: { api, error, count } };
    });
  }
}

function describeFix(error: ErrorName, subject: Subject, l10n: Localizer): string {
  switch (getCause(error)) {
    case 'size':
      return l10n.t(
        'Publish smaller messages or batches, set {0} in the producer, or raise max.message.bytes of the topic.',
        getSettingName('compression', subject),
      );
    case 'permission':
      return l10n.t(
        'Add an ACL that allows the operation for the user of this client, or connect as another user.',
      );
    case 'fenced':
      return l10n.t(
        'Give each running producer its own {0}, and end transactions before they time out. Replace a fenced producer with a new one.',
        getSettingName('transactionalId', subject),
      );
    case 'record':
      return l10n.t(
        'A compacted topic requires a key. Set one on every message, or remove compact from cleanup.policy.',
      );
    case 'timestamp':
      return l10n.t(
        'Use milliseconds since 1970 as the timestamp, or change message.timestamp.before.max.ms and message.timestamp.after.max.ms of the topic.',
      );
    case 'topicName':
      return l10n.t(
        'Use only ASCII letters, digits, ".", "_" and "-" in the topic name, and do not publish to internal topics.',
      );
    case 'sessionTimeout':
      return l10n.t(
        'Set {0} to a value between group.min.session.timeout.ms and group.max.session.timeout.ms of the brokers.',
        getSettingName('sessionTimeout', subject),
      );
    default:
      return l10n.t(
        'Set the same {0} in all members of the group, or use another group ID.',
        getSettingName('assignor', subject),
      );
  }
}

export const rejectedRequests: Rule<Evidence> = {
  id: 'rejected-requests',
  description: 'A client keeps receiving an error that a retry cannot fix.',
  severity: 'error',
  needsActivity: true,
  createCheck: () => new RejectionCheck(),
  explain({ subject, evidence: { api, error, count } }, l10n) {
    const { clientId = '', topic, groupId } = subject;
    const sentences = [
      l10n.t(
        'Client {0} received {1} {2} times, most recently for a {3} request.',
        clientId,
        error,
        count,
        api,
      ),
    ];
    if (topic !== undefined) sentences.push(l10n.t('The topic is {0}.', topic));
    if (groupId !== undefined) sentences.push(l10n.t('The group is {0}.', groupId));
    return {
      label: l10n.t('requests rejected'),
      message: sentences.join(' '),
      fix: describeFix(error, subject, l10n),
    };
  },
};
