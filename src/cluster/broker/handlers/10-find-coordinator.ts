/**
 * FindCoordinator: returns the leader of the partition that the key hashes to. The topic is
 * `__consumer_offsets` for a group, `__transaction_state` for a transactional ID, and `__share_group_state`
 * for a share partition. The first request creates the topic.
 *
 * v1 adds key types, v4 multiple keys (KIP-699), and v6 share groups (KIP-932).
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { findCoordinatorApi } from '../../../formats/protocol/messages/findCoordinator.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { coordinatorPartition, offsetsTopicName } from '../group/coordinatorPartition.ts';
import { shareStateTopicName, transactionTopicName } from '../internalTopics.ts';
import { aclOn, clusterAcl, type RequiredAcl } from '../security/requiredAcls.ts';
import { parseShareCoordinatorKey } from '../share/state/records.ts';
import { handler, type RequestContext } from './handler.ts';

type Coordinator = NonNullable<Encodable<typeof findCoordinatorApi.response>['coordinators']>[number];

/** The key type for the state of a share partition. */
const shareKeyType = 2;
const shareKeyVersion = 6;
/** The internal topic for each key type. */
const topicByKeyType = new Map([
  [0, offsetsTopicName],
  [1, transactionTopicName],
  [shareKeyType, shareStateTopicName],
]);

export const findCoordinator = handler({
  api: findCoordinatorApi,
  acls: {
    request: ({ keyType, key }, version) => (version < 4 ? [requiredAclFor(keyType, key)] : []),
    items: [
      {
        requestField: 'coordinatorKeys',
        responseField: 'coordinators',
        required: (key, _resolveTopicName, { keyType }) => requiredAclFor(keyType, key),
      },
    ],
  },
  handle(broker, request, context, respond) {
    if (context.apiVersion >= 4) {
      const coordinators = request.coordinatorKeys.map((key) =>
        lookUpCoordinator(broker, context, request.keyType, key),
      );
      respond({ coordinators });
      return;
    }
    const { errorCode, errorMessage, nodeId, host, port } = lookUpCoordinator(
      broker,
      context,
      request.keyType,
      request.key,
    );
    // Kafka sends the error name as the message, even on success.
    respond({ errorCode, errorMessage: errorMessage || 'NONE', nodeId, host, port });
  },
  failed(request, errorCode, version) {
    const noCoordinator = {
      errorCode,
      errorMessage: errorByCode(errorCode).message,
      nodeId: -1,
      host: '',
      port: -1,
    };
    if (version < 4) return noCoordinator;
    return { coordinators: request.coordinatorKeys.map((key) => ({ key, ...noCoordinator })) };
  },
});

/** Returns the permission required for a key. Only brokers may look up share coordinators. */
function requiredAclFor(keyType: number, key: string): RequiredAcl {
  if (keyType === 0) return aclOn('group', 'describe', key);
  return keyType === 1 ? aclOn('transactionalId', 'describe', key) : clusterAcl('clusterAction');
}

function lookUpCoordinator(
  broker: Broker,
  { clientId, apiVersion }: RequestContext,
  keyType: number,
  key: string,
): Coordinator {
  const { image } = broker;
  const fail = (errorCode: number, errorMessage: string): Coordinator => ({
    key,
    nodeId: -1,
    host: '',
    port: -1,
    errorCode,
    errorMessage,
  });
  const name = topicByKeyType.get(keyType);
  const isShareKey = keyType === shareKeyType;
  const isInvalid =
    isShareKey && (apiVersion < shareKeyVersion || parseShareCoordinatorKey(key) === undefined);
  if (name === undefined || isInvalid) {
    return fail(errorCodes.INVALID_REQUEST, errorByCode(errorCodes.INVALID_REQUEST).message);
  }
  const topic = image.topicsByName.get(name);
  if (topic === undefined) broker.autoTopics.create(name, clientId);
  const index = coordinatorPartition(key, topic?.partitions.length ?? 1);
  const leader = image.brokers.get(topic?.partitions[index]?.leader ?? -1);
  if (leader === undefined || leader.fenced) {
    return fail(errorCodes.COORDINATOR_NOT_AVAILABLE, 'The coordinator is not available.');
  }
  const { host, port } = leader.endpoint;
  return { key, nodeId: leader.id, host, port, errorCode: errorCodes.NONE, errorMessage: '' };
}
