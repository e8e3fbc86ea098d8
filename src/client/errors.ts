/** Defines `KafkaError`, the error type for all external failures: sockets, brokers and invalid responses. */
import { errorByCode, errorCodes } from '../formats/protocol/errors.ts';

export interface KafkaErrorFields {
  /** Kafka's error code, or -1 for failures that have none (network errors, a closed client, bugs). */
  readonly code: number;
  /** Kafka's error name, e.g. `NOT_LEADER_OR_FOLLOWER`, or a `LocalErrorName`. */
  readonly name: string;
  readonly retriable: boolean;
  readonly message: string;
}

/** The names of client-side errors. */
export type LocalErrorName =
  | 'NETWORK'
  | 'AUTHENTICATION'
  | 'TOO_MANY_CONNECTS'
  | 'UNSUPPORTED'
  | 'READ_ONLY'
  | 'CLOSED'
  | 'CANCELLED'
  | 'NO_MAJORITY'
  | 'NOT_COMPLETED'
  | 'MEMBER_MAY_REJOIN'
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

/** A token endpoint has rejected the client ID, secret or scope, so the same request would fail again. */
export class RejectedClientError extends KafkaError {
  constructor(message: string) {
    super({ code: -1, name: 'AUTHENTICATION', retriable: false, message });
  }
}

/** Creates a client-side error, which has no Kafka error code. */
export function localError(name: LocalErrorName, message: string, cause?: unknown): KafkaError {
  const retriable = name === 'NETWORK' || name === 'NO_MAJORITY' || name === 'TOO_MANY_CONNECTS';
  return new KafkaError({ code: -1, name, retriable, message }, cause);
}

/** Kafka's ACL operations. The first four imply `Describe`, and `AlterConfigs` implies `DescribeConfigs`. */
export type Operation =
  'Read' | 'Write' | 'Delete' | 'Alter' | 'Create' | 'Describe' | 'AlterConfigs' | 'DescribeConfigs';

/**
 * The permission that a request requires. The resource is the topic, group or transactional ID. If none of
 * them is set, the resource is the cluster.
 */
export interface Permission {
  readonly operation: Operation;
  readonly topic?: string | null | undefined;
  readonly group?: string | undefined;
  readonly transactionalId?: string | undefined;
}

/**
 * Creates an error from a broker's error code.
 * @param detail the broker's error message, if any
 * @param permission the permission that the request requires. It is added to the message of an authorization
 * error, because brokers do not report which permission is missing.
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

/** Returns true if the credentials or the mechanism were rejected, or the credentials cannot be loaded. */
export function isLoginFailure({ name }: Pick<KafkaErrorFields, 'name'>): boolean {
  return name === 'AUTHENTICATION' || name.includes('SASL');
}

/** Appends the name by which users can look up the error. The message of `CLOSED` is the whole reason. */
export function appendErrorName(message: string, name: string): string {
  return name === 'CLOSED' ? message : `${message} (${name})`;
}

/** Converts any thrown value to a `KafkaError`. */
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

/** Replaces Node's `connect ECONNREFUSED` with a readable message. */
function describeConnectionRefused(error: NodeJS.ErrnoException): string | undefined {
  if (error.code !== 'ECONNREFUSED' || !('address' in error && 'port' in error)) return undefined;
  return `${error.address}:${error.port} refused the connection.`;
}

/** If a host has several addresses, Node.js reports one error per address and no overall message. */
function joinAggregateMessages(error: Error): string {
  return error instanceof AggregateError ? error.errors.map(({ message }: Error) => message).join(', ') : '';
}

/** The error codes of sockets and DNS lookups. */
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

/** Returns undefined if the user lacks a permission, or if the broker is too old for the request. */
export async function unlessForbidden<Result>(request: Promise<Result>): Promise<Result | undefined> {
  try {
    return await request;
  } catch (error) {
    const { name } = toKafkaError(error);
    if (name === 'UNSUPPORTED' || name.endsWith('_AUTHORIZATION_FAILED')) return undefined;
    throw error;
  }
}
