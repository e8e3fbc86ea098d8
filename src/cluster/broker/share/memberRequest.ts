/** Code shared by ShareFetch and ShareAcknowledge: member validation and leader hints. */
import { addTo } from '../../../base/collections/multimap.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { Broker } from '../broker.ts';
import { ApiError } from '../controller/apiError.ts';
import { checkShareMemberId } from '../group/requestChecks.ts';
import { leaderHint } from '../handlers/leaderPartition.ts';
import { aclOn, type RequiredAcl } from '../security/requiredAcls.ts';
import type { SessionPartition, SessionRequest } from './shareSessions.ts';

interface MemberRequest {
  readonly groupId: string | null;
  readonly memberId: string | null;
  readonly shareSessionEpoch: number;
}

export function requiredMemberAcls({ groupId }: MemberRequest): readonly RequiredAcl[] {
  return groupId === null ? [] : [aclOn('group', 'read', groupId)];
}

/** @throws INVALID_REQUEST */
export function validateMemberRequest({
  groupId,
  memberId,
  shareSessionEpoch: epoch,
}: MemberRequest): SessionRequest {
  if (groupId === null) throw new ApiError(errorCodes.INVALID_REQUEST, 'Invalid group id in the request.');
  checkShareMemberId(memberId);
  return { groupId, memberId, epoch };
}

interface Leader {
  readonly leaderId: number;
  readonly leaderEpoch: number;
}

/** Collects the current leaders of the partitions that this broker does not lead, and their endpoints. */
export class CurrentLeaders {
  readonly #broker: Broker;
  readonly #ids = new Set<number>();

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  lookUp({ topicId, partition }: SessionPartition, errorCode: number): Leader {
    const topic = this.#broker.image.topicsById.get(topicId);
    const leader = leaderHint(topic, partition, errorCode);
    if (leader === undefined) return { leaderId: 0, leaderEpoch: 0 };
    this.#ids.add(leader.leaderId);
    return leader;
  }

  get endpoints(): readonly { readonly nodeId: number; readonly host: string; readonly port: number }[] {
    return [...this.#ids].flatMap((nodeId) => {
      const endpoint = this.#broker.image.brokers.get(nodeId)?.endpoint;
      return endpoint === undefined ? [] : { nodeId, host: endpoint.host, port: endpoint.port };
    });
  }
}

/** Groups partition results by topic ID for a response. */
export function groupByTopicId<Partition extends SessionPartition, Result>(
  partitions: readonly Partition[],
  toResult: (partition: Partition) => Result,
): readonly { readonly topicId: string; readonly partitions: readonly Result[] }[] {
  const topics = new Map<string, Result[]>();
  for (const partition of partitions) addTo(topics, partition.topicId, toResult(partition));
  return Array.from(topics, ([topicId, results]) => ({ topicId, partitions: results }));
}
