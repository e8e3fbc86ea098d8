/** UpdateFeatures: handled by the active controller (KIP-584). */
import { errorByCode } from '../../../formats/protocol/errors.ts';
import { updateFeaturesApi } from '../../../formats/protocol/messages/updateFeatures.ts';
import { updateFeatures as decide } from '../controller/features.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const updateFeatures = controllerHandler({
  api: updateFeaturesApi,
  acls: { request: () => [clusterAcl('alter')] },
  forClients: true,
  decide,
  failed: (_request, errorCode) => ({ errorCode, errorMessage: errorByCode(errorCode).message }),
});
