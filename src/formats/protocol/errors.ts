/**
 * Kafka's error codes with their names, retriable flags and Eddy's own messages. They are values in
 * responses, not exceptions.
 */

/** Maps each name to `[code, retriable, message]`. The names and codes are Kafka's and never change. */
const table = {
  UNKNOWN_SERVER_ERROR: [-1, false, 'An unexpected error occurred in the broker.'],
  NONE: [0, false, 'No error.'],
  OFFSET_OUT_OF_RANGE: [
    1,
    false,
    'The offset is before the start offset or after the end offset of the partition.',
  ],
  CORRUPT_MESSAGE: [2, true, 'The record batch is corrupt: its checksum, size or format is invalid.'],
  UNKNOWN_TOPIC_OR_PARTITION: [3, true, 'The topic or partition does not exist on this broker.'],
  INVALID_FETCH_SIZE: [4, false, 'The fetch request has an invalid size.'],
  LEADER_NOT_AVAILABLE: [5, true, 'The partition currently has no leader. An election may be in progress.'],
  NOT_LEADER_OR_FOLLOWER: [
    6,
    true,
    'This broker is not the leader of the partition, or has no replica of it.',
  ],
  REQUEST_TIMED_OUT: [7, true, 'The request did not complete within its timeout.'],
  BROKER_NOT_AVAILABLE: [8, false, 'The broker cannot be reached.'],
  REPLICA_NOT_AVAILABLE: [9, true, 'The requested replica is not available.'],
  MESSAGE_TOO_LARGE: [10, false, 'A record batch is larger than max.message.bytes of the topic.'],
  STALE_CONTROLLER_EPOCH: [11, false, 'The request comes from a controller that has been replaced.'],
  OFFSET_METADATA_TOO_LARGE: [12, false, 'The metadata of the committed offset is too long.'],
  NETWORK_EXCEPTION: [13, true, 'The connection was lost before the response arrived.'],
  COORDINATOR_LOAD_IN_PROGRESS: [14, true, 'The coordinator is still loading its state.'],
  COORDINATOR_NOT_AVAILABLE: [15, true, 'No coordinator is available at the moment.'],
  NOT_COORDINATOR: [
    16,
    true,
    'This broker is not the coordinator of the group or transaction. Look up the coordinator again.',
  ],
  INVALID_TOPIC_EXCEPTION: [
    17,
    false,
    'The topic name is invalid, or the operation is not allowed on this topic.',
  ],
  RECORD_LIST_TOO_LARGE: [18, false, 'A record batch is larger than a log segment.'],
  NOT_ENOUGH_REPLICAS: [
    19,
    true,
    'Fewer replicas are in sync than min.insync.replicas requires. Nothing was written.',
  ],
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: [
    20,
    true,
    'The batch was written, but to fewer in-sync replicas than min.insync.replicas requires.',
  ],
  INVALID_REQUIRED_ACKS: [21, false, 'acks must be -1, 0 or 1.'],
  ILLEGAL_GENERATION: [22, false, 'The generation ID is out of date. Rejoin the group.'],
  INCONSISTENT_GROUP_PROTOCOL: [
    23,
    false,
    'The member has no assignment protocol in common with the rest of the group.',
  ],
  INVALID_GROUP_ID: [24, false, 'The group ID is not valid for this request.'],
  UNKNOWN_MEMBER_ID: [25, false, 'The group has no member with this ID.'],
  INVALID_SESSION_TIMEOUT: [26, false, 'The session timeout is outside the range that the broker allows.'],
  REBALANCE_IN_PROGRESS: [27, false, 'The group is rebalancing. Rejoin the group.'],
  INVALID_COMMIT_OFFSET_SIZE: [28, false, 'The commit is too large to be stored.'],
  TOPIC_AUTHORIZATION_FAILED: [29, false, 'The client has no permission for this operation on the topic.'],
  GROUP_AUTHORIZATION_FAILED: [30, false, 'The client has no permission for this operation on the group.'],
  CLUSTER_AUTHORIZATION_FAILED: [
    31,
    false,
    'The client has no permission for this operation on the cluster.',
  ],
  INVALID_TIMESTAMP: [32, false, 'A timestamp is further in the past or future than the topic allows.'],
  UNSUPPORTED_SASL_MECHANISM: [33, false, 'This SASL mechanism is not enabled on the broker.'],
  ILLEGAL_SASL_STATE: [34, false, 'This request is not allowed at this stage of authentication.'],
  UNSUPPORTED_VERSION: [35, false, 'The broker does not support this API version.'],
  TOPIC_ALREADY_EXISTS: [36, false, 'A topic with this name already exists.'],
  INVALID_PARTITIONS: [37, false, 'The number of partitions is not valid.'],
  INVALID_REPLICATION_FACTOR: [
    38,
    false,
    'The replication factor is below 1 or above the number of brokers.',
  ],
  INVALID_REPLICA_ASSIGNMENT: [39, false, 'The assignment of replicas to brokers is not valid.'],
  INVALID_CONFIG: [40, false, 'A configuration value is not valid.'],
  NOT_CONTROLLER: [41, true, 'This node is not the active controller.'],
  INVALID_REQUEST: [42, false, 'The request is malformed or violates the protocol.'],
  UNSUPPORTED_FOR_MESSAGE_FORMAT: [
    43,
    false,
    'The record format on the broker does not support this request.',
  ],
  POLICY_VIOLATION: [44, false, 'A policy of this cluster forbids the request.'],
  OUT_OF_ORDER_SEQUENCE_NUMBER: [
    45,
    false,
    'The sequence number is out of order. An earlier batch from this producer is missing.',
  ],
  DUPLICATE_SEQUENCE_NUMBER: [46, false, 'The batch is a duplicate and was already written.'],
  INVALID_PRODUCER_EPOCH: [47, false, 'The producer epoch is out of date.'],
  INVALID_TXN_STATE: [48, false, 'The current state of the transaction does not allow this operation.'],
  INVALID_PRODUCER_ID_MAPPING: [49, false, 'The producer ID does not belong to this transactional ID.'],
  INVALID_TRANSACTION_TIMEOUT: [50, false, 'The transaction timeout is longer than the broker allows.'],
  CONCURRENT_TRANSACTIONS: [51, true, 'Another operation on the same transaction is still in progress.'],
  TRANSACTION_COORDINATOR_FENCED: [
    52,
    false,
    'The marker comes from a transaction coordinator that has been replaced.',
  ],
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: [
    53,
    false,
    'The client has no permission to use this transactional ID.',
  ],
  SECURITY_DISABLED: [54, false, 'Security is not enabled on this cluster.'],
  OPERATION_NOT_ATTEMPTED: [
    55,
    false,
    'The operation was skipped because another part of the same request failed.',
  ],
  KAFKA_STORAGE_ERROR: [56, true, 'The broker cannot access the log because of a disk error.'],
  LOG_DIR_NOT_FOUND: [57, false, 'The broker has no such log directory.'],
  SASL_AUTHENTICATION_FAILED: [58, false, 'Authentication failed: wrong user, password or token.'],
  UNKNOWN_PRODUCER_ID: [
    59,
    false,
    'The partition has no state for this producer ID. Its records may have expired.',
  ],
  REASSIGNMENT_IN_PROGRESS: [60, false, 'The partition is being moved to other brokers.'],
  DELEGATION_TOKEN_AUTH_DISABLED: [61, false, 'Delegation tokens are not enabled.'],
  DELEGATION_TOKEN_NOT_FOUND: [62, false, 'The delegation token does not exist.'],
  DELEGATION_TOKEN_OWNER_MISMATCH: [63, false, 'The delegation token belongs to another user.'],
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: [
    64,
    false,
    'Tokens cannot be requested over this kind of connection.',
  ],
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: [
    65,
    false,
    'The client has no permission to use this delegation token.',
  ],
  DELEGATION_TOKEN_EXPIRED: [66, false, 'The delegation token has expired.'],
  INVALID_PRINCIPAL_TYPE: [67, false, 'This type of principal is not supported.'],
  NON_EMPTY_GROUP: [68, false, 'The group still has members.'],
  GROUP_ID_NOT_FOUND: [69, false, 'No group has this ID.'],
  FETCH_SESSION_ID_NOT_FOUND: [
    70,
    true,
    'The fetch session does not exist on the broker. Start a new session.',
  ],
  INVALID_FETCH_SESSION_EPOCH: [71, true, 'The epoch does not match the fetch session. Start a new session.'],
  LISTENER_NOT_FOUND: [
    72,
    true,
    'The leader has no listener that matches the one the client is connected to.',
  ],
  TOPIC_DELETION_DISABLED: [73, false, 'This cluster does not allow topics to be deleted.'],
  FENCED_LEADER_EPOCH: [74, true, 'The leader epoch of the client is out of date. Refresh the metadata.'],
  UNKNOWN_LEADER_EPOCH: [75, true, 'The client has a newer leader epoch than this broker. Try again.'],
  UNSUPPORTED_COMPRESSION_TYPE: [
    76,
    false,
    'This API version does not support the compression type of the records.',
  ],
  STALE_BROKER_EPOCH: [
    77,
    false,
    'The broker epoch is out of date, because the broker has registered again.',
  ],
  OFFSET_NOT_AVAILABLE: [78, true, 'The high watermark of the new leader is not up to date yet.'],
  MEMBER_ID_REQUIRED: [79, false, 'Rejoin the group with the member ID from this response.'],
  PREFERRED_LEADER_NOT_AVAILABLE: [
    80,
    true,
    'The preferred replica is not in sync and cannot become the leader.',
  ],
  GROUP_MAX_SIZE_REACHED: [81, false, 'The group already has the maximum number of members.'],
  FENCED_INSTANCE_ID: [
    82,
    false,
    'Another consumer with the same group.instance.id has replaced this member.',
  ],
  ELIGIBLE_LEADERS_NOT_AVAILABLE: [83, true, 'No replica of the partition is eligible to become the leader.'],
  ELECTION_NOT_NEEDED: [
    84,
    true,
    'No election is needed, because the partition already has a suitable leader.',
  ],
  NO_REASSIGNMENT_IN_PROGRESS: [85, false, 'The partition is not being moved.'],
  GROUP_SUBSCRIBED_TO_TOPIC: [
    86,
    false,
    'The offsets cannot be deleted while the group is subscribed to the topic.',
  ],
  INVALID_RECORD: [87, false, 'The broker rejected a record that failed validation.'],
  UNSTABLE_OFFSET_COMMIT: [88, true, 'A transaction that commits these offsets is still open.'],
  THROTTLING_QUOTA_EXCEEDED: [89, true, 'The quota is exceeded. Reduce the request rate.'],
  PRODUCER_FENCED: [90, false, 'A newer producer with the same transactional ID has fenced this producer.'],
  RESOURCE_NOT_FOUND: [91, false, 'A resource in the request does not exist.'],
  DUPLICATE_RESOURCE: [92, false, 'The request contains the same resource twice.'],
  UNACCEPTABLE_CREDENTIAL: [93, false, 'The credential does not meet the requirements.'],
  INCONSISTENT_VOTER_SET: [94, false, 'The sender or the receiver is not a voter in the quorum.'],
  INVALID_UPDATE_VERSION: [95, false, 'The version of the update is not valid.'],
  FEATURE_UPDATE_FAILED: [96, false, 'The feature level could not be changed.'],
  PRINCIPAL_DESERIALIZATION_FAILURE: [97, false, 'The principal in a forwarded request cannot be decoded.'],
  SNAPSHOT_NOT_FOUND: [98, false, 'The metadata snapshot does not exist.'],
  POSITION_OUT_OF_RANGE: [99, false, 'The position is outside the snapshot.'],
  UNKNOWN_TOPIC_ID: [100, true, 'No topic with this ID exists on this broker.'],
  DUPLICATE_BROKER_REGISTRATION: [101, false, 'Another broker is registered with this ID.'],
  BROKER_ID_NOT_REGISTERED: [102, false, 'No broker is registered with this ID.'],
  INCONSISTENT_TOPIC_ID: [
    103,
    true,
    'The topic ID in the request does not match, because the topic was recreated.',
  ],
  INCONSISTENT_CLUSTER_ID: [104, false, 'The cluster ID in the request belongs to another cluster.'],
  TRANSACTIONAL_ID_NOT_FOUND: [105, false, 'The transactional ID does not exist.'],
  FETCH_SESSION_TOPIC_ID_ERROR: [106, true, 'The fetch session mixes topic names and topic IDs.'],
  INELIGIBLE_REPLICA: [107, false, 'A replica in the proposed ISR is not eligible.'],
  NEW_LEADER_ELECTED: [108, false, 'The change was applied, and the partition now has a new leader.'],
  OFFSET_MOVED_TO_TIERED_STORAGE: [109, false, 'The offset has moved to tiered storage.'],
  FENCED_MEMBER_EPOCH: [
    110,
    false,
    'The coordinator has fenced this member. Release all partitions and rejoin the group.',
  ],
  UNRELEASED_INSTANCE_ID: [111, false, 'Another member still uses this group.instance.id.'],
  UNSUPPORTED_ASSIGNOR: [112, false, 'The group does not support this assignor.'],
  STALE_MEMBER_EPOCH: [113, false, 'The member epoch is out of date. Try again after the next heartbeat.'],
  MISMATCHED_ENDPOINT_TYPE: [
    114,
    false,
    'The request was sent to a controller instead of a broker, or the reverse.',
  ],
  UNSUPPORTED_ENDPOINT_TYPE: [115, false, 'This kind of endpoint is not supported.'],
  UNKNOWN_CONTROLLER_ID: [116, false, 'No controller has this ID.'],
  UNKNOWN_SUBSCRIPTION_ID: [117, false, 'The telemetry subscription is unknown or out of date.'],
  TELEMETRY_TOO_LARGE: [118, false, 'The telemetry data is larger than the broker allows.'],
  INVALID_REGISTRATION: [119, false, 'The controller rejected the registration of the broker.'],
  TRANSACTION_ABORTABLE: [
    120,
    false,
    'The transaction failed. The producer can continue after it aborts the transaction.',
  ],
  INVALID_RECORD_STATE: [121, false, 'The record is not in a state that can be acknowledged.'],
  SHARE_SESSION_NOT_FOUND: [122, true, 'The share session does not exist on the broker.'],
  INVALID_SHARE_SESSION_EPOCH: [123, true, 'The epoch does not match the share session.'],
  FENCED_STATE_EPOCH: [124, false, 'The state epoch is out of date.'],
  INVALID_VOTER_KEY: [125, false, 'The voter key is not the key of the receiving replica.'],
  DUPLICATE_VOTER: [126, false, 'The voter already belongs to the quorum.'],
  VOTER_NOT_FOUND: [127, false, 'The voter does not belong to the quorum.'],
  INVALID_REGULAR_EXPRESSION: [128, false, 'The regular expression is not valid.'],
  REBOOTSTRAP_REQUIRED: [129, false, 'The client must reconnect through its bootstrap servers.'],
  STREAMS_INVALID_TOPOLOGY: [130, false, 'The streams topology is not valid.'],
  STREAMS_INVALID_TOPOLOGY_EPOCH: [131, false, 'The epoch of the streams topology is not valid.'],
  STREAMS_TOPOLOGY_FENCED: [132, false, 'The streams topology has a newer epoch.'],
  SHARE_SESSION_LIMIT_REACHED: [133, true, 'The broker already has the maximum number of share sessions.'],
  GROUP_DELETION_FAILED: [
    134,
    false,
    'The group could not be deleted. See the error message in the response.',
  ],
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: [
    135,
    false,
    'The topology description was not stored. See the error message in the response.',
  ],
  CONTROLLER_ID_NOT_REGISTERED: [136, false, 'No controller is registered with this ID.'],
} as const satisfies Record<string, readonly [code: number, retriable: boolean, message: string]>;

export type ErrorName = keyof typeof table;

export interface ErrorDescription {
  readonly code: number;
  readonly name: ErrorName;
  /** True if a retry can succeed, possibly after a metadata refresh. */
  readonly retriable: boolean;
  readonly message: string;
}

const descriptions: readonly ErrorDescription[] = Object.entries(table).map(
  ([name, [code, retriable, message]]) => ({ code, name: name as ErrorName, retriable, message }),
);
const byCode = new Map(descriptions.map((description) => [description.code, description]));

/** The error codes by name. For example, `errorCodes.NOT_LEADER_OR_FOLLOWER` is 6. */
export const errorCodes = Object.fromEntries(descriptions.map(({ name, code }) => [name, code])) as {
  readonly [Name in ErrorName]: (typeof table)[Name][0];
};

/** Returns the description of a code. As in Kafka's clients, an unknown code maps to UNKNOWN_SERVER_ERROR. */
export function errorByCode(code: number): ErrorDescription {
  return byCode.get(code) ?? (byCode.get(-1) as ErrorDescription);
}

/** Returns the error message for a response, or null for NONE. */
export function getErrorMessage(code: number): string | null {
  return code === errorCodes.NONE ? null : errorByCode(code).message;
}
