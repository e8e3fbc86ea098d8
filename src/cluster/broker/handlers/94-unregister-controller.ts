/**
 * UnregisterController: removes the registration of a decommissioned controller (KIP-1312). If the controller
 * is a quorum voter, the request succeeds but changes nothing. This matches Kafka, where a voter registers
 * again immediately.
 */
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { unregisterControllerApi } from '../../../formats/protocol/messages/unregisterController.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

export const unregisterController = handler({
  api: unregisterControllerApi,
  acls: { request: () => [clusterAcl('alter')] },
  handle(broker, { controllerId }, _context, respond) {
    const { leaderId, voters } = broker.quorum.describe();
    if (controllerId === leaderId) {
      const errorMessage = 'Controller cannot unregister itself while it is active.';
      respond({ errorCode: errorCodes.INVALID_REQUEST, errorMessage });
    } else if (voters.some(({ replicaId }) => replicaId === controllerId)) {
      respond({ errorCode: errorCodes.NONE, errorMessage: '' });
    } else {
      const errorMessage = `Controller ID ${controllerId} is not currently registered.`;
      respond({ errorCode: errorCodes.CONTROLLER_ID_NOT_REGISTERED, errorMessage });
    }
  },
  failed: (_request, errorCode) => ({ errorCode, errorMessage: getErrorMessage(errorCode) }),
});
