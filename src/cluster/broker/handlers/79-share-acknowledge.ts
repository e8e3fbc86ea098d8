/** ShareAcknowledge: a member of a share group acknowledges records, and can close its session (KIP-932). */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { shareAcknowledgeApi } from '../../../formats/protocol/messages/shareAcknowledge.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import { ApiError } from '../controller/apiError.ts';
import { acknowledge } from '../share/acknowledgements.ts';
import {
  CurrentLeaders,
  groupByTopicId,
  requiredMemberAcls,
  validateMemberRequest,
} from '../share/memberRequest.ts';
import { shareGroupConfigs } from '../share/shareGroupConfigs.ts';
import { finalEpoch } from '../share/shareSessions.ts';
import { handler } from './handler.ts';

export const shareAcknowledge = handler({
  api: shareAcknowledgeApi,
  acls: { request: requiredMemberAcls },
  handle(broker, request, context, respond) {
    const sharePartitions = broker.shareGroups.partitions;
    try {
      const member = validateMemberRequest(request);
      const session = sharePartitions.sessions.next(member);
      acknowledge(broker, { ...request, ...member }, context, (partitions) => {
        if (member.epoch === finalEpoch) sharePartitions.closeSession(session);
        const leaders = new CurrentLeaders(broker);
        const responses = groupByTopicId(partitions, ({ errorCode, errorMessage, ...partition }) => ({
          partitionIndex: partition.partition,
          errorCode,
          errorMessage,
          currentLeader: leaders.lookUp(partition, errorCode),
        }));
        respond({
          errorCode: errorCodes.NONE,
          acquisitionLockTimeoutMs: shareGroupConfigs(broker, member.groupId).lockDurationMs,
          responses,
          nodeEndpoints: leaders.endpoints,
        });
      });
    } catch (error) {
      const { code, message } = ApiError.from(error);
      respond(errorResponse(code, message));
    }
  },
  failed: (_request, errorCode) => errorResponse(errorCode, errorByCode(errorCode).message),
});

function errorResponse(
  errorCode: number,
  errorMessage: string,
): Encodable<typeof shareAcknowledgeApi.response> {
  return { errorCode, errorMessage, acquisitionLockTimeoutMs: 0, responses: [], nodeEndpoints: [] };
}
