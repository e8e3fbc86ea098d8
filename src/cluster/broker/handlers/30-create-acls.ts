/** CreateAcls: handled by the active controller. It requires an authorizer (KIP-801). */
import { errorByCode } from '../../../formats/protocol/errors.ts';
import { createAclsApi } from '../../../formats/protocol/messages/createAcls.ts';
import { createAcls as decide } from '../security/alterAcls.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';
import { withAuthorizer } from './withAuthorizer.ts';

export const createAcls = withAuthorizer(
  controllerHandler({
    api: createAclsApi,
    acls: { request: () => [clusterAcl('alter')] },
    forClients: true,
    decide,
    failed: ({ creations }, errorCode) => ({
      results: creations.map(() => ({ errorCode, errorMessage: errorByCode(errorCode).message })),
    }),
  }),
);
