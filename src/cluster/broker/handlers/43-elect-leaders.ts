/** ElectLeaders: handled by the active controller. v1 adds unclean elections (KIP-460). */
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { electLeadersApi } from '../../../formats/protocol/messages/electLeaders.ts';
import { electLeaders as decide, electionErrorResponse } from '../controller/electLeaders.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const electLeaders = controllerHandler({
  api: electLeadersApi,
  acls: { request: () => [clusterAcl('alter')] },
  forClients: true,
  decide,
  failed(request, errorCode, version) {
    const response = electionErrorResponse(request, errorCode, getErrorMessage(errorCode));
    // v0 has no top-level error code.
    return version === 0 ? { ...response, errorCode: errorCodes.NONE } : response;
  },
});
