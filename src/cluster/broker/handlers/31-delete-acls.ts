/** DeleteAcls: handled by the active controller. It requires an authorizer (KIP-801). */
import { errorByCode } from '../../../formats/protocol/errors.ts';
import { deleteAclsApi } from '../../../formats/protocol/messages/deleteAcls.ts';
import { deleteAcls as decide } from '../security/alterAcls.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';
import { withAuthorizer } from './withAuthorizer.ts';

export const deleteAcls = withAuthorizer(
  controllerHandler({
    api: deleteAclsApi,
    acls: { request: () => [clusterAcl('alter')] },
    forClients: true,
    decide,
    failed: ({ filters }, errorCode) => ({
      filterResults: filters.map(() => ({
        errorCode,
        errorMessage: errorByCode(errorCode).message,
        matchingAcls: [],
      })),
    }),
  }),
);
