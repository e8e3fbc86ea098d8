/**
 * Creates the handlers for changing the quorum's voters (KIP-853). The voters are static, so the handlers
 * return the same errors as Kafka with `kraft.version` 0.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import type { addRaftVoterApi } from '../../../formats/protocol/messages/addRaftVoter.ts';
import type { removeRaftVoterApi } from '../../../formats/protocol/messages/removeRaftVoter.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { type Handler, handler } from './handler.ts';

interface VoterChangeDefinition {
  readonly api: typeof addRaftVoterApi | typeof removeRaftVoterApi;
  readonly change: 'adding' | 'removing';
  readonly invalidVoterMessage: string;
}

export function staticVotersHandler({ api, change, invalidVoterMessage }: VoterChangeDefinition): Handler {
  return handler({
    api,
    acls: { request: () => [clusterAcl('alter')] },
    handle(broker, { clusterId, voterId, voterDirectoryId }, _context, respond) {
      if (clusterId !== null && clusterId !== broker.clusterId) {
        const errorMessage = `The request is for cluster "${clusterId}", but this is cluster "${broker.clusterId}".`;
        respond({ errorCode: errorCodes.INCONSISTENT_CLUSTER_ID, errorMessage });
      } else if (voterId < 0 || voterDirectoryId === zeroUuid) {
        respond({ errorCode: errorCodes.INVALID_REQUEST, errorMessage: invalidVoterMessage });
      } else {
        const errorMessage = `Cluster doesn't support ${change} voter because the kraft.version feature is 0`;
        respond({ errorCode: errorCodes.UNSUPPORTED_VERSION, errorMessage });
      }
    },
    failed: (_request, errorCode) => ({ errorCode, errorMessage: getErrorMessage(errorCode) }),
  });
}
