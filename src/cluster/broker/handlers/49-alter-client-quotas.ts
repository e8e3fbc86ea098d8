/** AlterClientQuotas: handled by the active controller (KIP-546). */
import { errorByCode } from '../../../formats/protocol/errors.ts';
import { alterClientQuotasApi } from '../../../formats/protocol/messages/alterClientQuotas.ts';
import { alterQuotas } from '../security/alterQuotas.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const alterClientQuotas = controllerHandler({
  api: alterClientQuotasApi,
  acls: { request: () => [clusterAcl('alterConfigs')] },
  forClients: true,
  decide: alterQuotas,
  failed: ({ entries }, errorCode) => ({
    entries: entries.map(({ entity }) => ({
      errorCode,
      errorMessage: errorByCode(errorCode).message,
      entity,
    })),
  }),
});
