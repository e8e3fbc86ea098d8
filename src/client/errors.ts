/** The one error of everything outside: sockets, brokers, bad answers. */
import { errorByCode, errorCodes } from '../protocol/errors.ts';

export interface KafkaErrorFields {
  /** Kafka's error code; -1 for failures that have none (network, a closed client, a bug). */
  readonly code: number;
  /** Kafka's name of the error, e.g. `NOT_LEADER_OR_FOLLOWER`, or one of `LocalErrorName`. */
  readonly name: string;
  readonly retriable: boolean;
  readonly message: string;
}

/** Names of failures that are not Kafka's. */
export type LocalErrorName =
  | 'NETWORK'
  | 'AUTHENTICATION'
  | 'UNSUPPORTED'
  | 'READ_ONLY'
  | 'CLOSED'
  | 'CANCELLED'
  | 'NO_MAJORITY'
  | 'UNKNOWN';

export class KafkaError extends Error implements KafkaErrorFields {
  readonly code: number;
  override readonly name: string;
  readonly retriable: boolean;

  constructor(fields: KafkaErrorFields, cause?: unknown) {
    super(fields.message, cause === undefined ? undefined : { cause });
    this.code = fields.code;
    this.name = fields.name;
    this.retriable = fields.retriable;
  }
}

/** A failure that Kafka has no code for. */
export function localError(name: LocalErrorName, message: string, cause?: unknown): KafkaError {
  const retriable = name === 'NETWORK' || name === 'NO_MAJORITY';
  return new KafkaError({ code: -1, name, retriable, message }, cause);
}

/**
 * Operations of Kafka's ACLs. The first four include `Describe`, and `AlterConfigs` includes
 * `DescribeConfigs`.
 */
export type Operation =
  | 'Read'
  | 'Write'
  | 'Delete'
  | 'Alter'
  | 'Create'
  | 'Describe'
  | 'AlterConfigs'
  | 'DescribeConfigs';

/**
 * What a request takes to be allowed: on a topic, a group or a transactional id, or on the cluster where none
 * is what the broker protects.
 */
export interface Permission {
  readonly operation: Operation;
  readonly topic?: string | null | undefined;
  readonly group?: string | undefined;
  readonly transactionalId?: string | undefined;
}

/**
 * An error that a broker answers with.
 * @param detail what the broker says of it, where it does
 * @param permission to name what is missing: brokers say only that something is forbidden
 */
export function brokerError(code: number, detail?: string | null, permission?: Permission): KafkaError {
  const { name, retriable, message } = errorByCode(code);
  const permissionMessage = permission && describeMissingPermission(code, permission);
  return new KafkaError({ code, name, retriable, message: permissionMessage || detail || message });
}

function describeMissingPermission(
  code: number,
  { operation, topic, group, transactionalId }: Permission,
): string | undefined {
  const resources: Readonly<Record<number, string | undefined>> = {
    [errorCodes.TOPIC_AUTHORIZATION_FAILED]: topic ? `topic "${topic}"` : undefined,
    [errorCodes.GROUP_AUTHORIZATION_FAILED]: group ? `group "${group}"` : undefined,
    [errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED]:
      transactionalId && `transactional id "${transactionalId}"`,
    [errorCodes.CLUSTER_AUTHORIZATION_FAILED]: 'the cluster',
  };
  const resource = resources[code];
  return resource && `No ${operation} permission on ${resource}. Ask an administrator of the cluster for it.`;
}

/** Any thrown value as a `KafkaError`. */
export function toKafkaError(error: unknown): KafkaError {
  if (error instanceof KafkaError) {
    return error;
  }
  if (!(error instanceof Error)) {
    return localError('UNKNOWN', String(error), error);
  }
  const { code } = error as NodeJS.ErrnoException;
  const name = code !== undefined && networkCodes.has(code) ? 'NETWORK' : 'UNKNOWN';
  return localError(
    name,
    describeConnectionRefused(error) ?? (error.message || joinAggregateMessages(error)),
    error,
  );
}

/** Node.js says `connect ECONNREFUSED`. */
function describeConnectionRefused(error: NodeJS.ErrnoException): string | undefined {
  if (error.code !== 'ECONNREFUSED' || !('address' in error && 'port' in error)) return undefined;
  return `${error.address}:${error.port} refused the connection.`;
}

/** Where a name has several addresses, Node.js says only of each why it cannot be reached. */
function joinAggregateMessages(error: Error): string {
  return error instanceof AggregateError ? error.errors.map(({ message }: Error) => message).join(', ') : '';
}

/** Of a socket or a name that was looked up. */
const networkCodes: ReadonlySet<string> = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'ECONNABORTED',
  'EPIPE',
  'ETIMEDOUT',
  'EHOSTUNREACH',
  'EHOSTDOWN',
  'ENETUNREACH',
  'ENETDOWN',
  'EADDRNOTAVAIL',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EAI_FAIL',
]);
