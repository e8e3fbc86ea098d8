/** AlterUserScramCredentials: handled by the active controller (KIP-554). */
import { errorByCode } from '../../../formats/protocol/errors.ts';
import { alterUserScramCredentialsApi } from '../../../formats/protocol/messages/alterUserScramCredentials.ts';
import { alterScramUsers } from '../security/alterScramUsers.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const alterUserScramCredentials = controllerHandler({
  api: alterUserScramCredentialsApi,
  acls: { request: () => [clusterAcl('alter')] },
  forClients: true,
  decide: alterScramUsers,
  failed: ({ deletions, upsertions }, errorCode) => ({
    results: [...new Set([...deletions, ...upsertions].map(({ name }) => name))].map((user) => ({
      user,
      errorCode,
      errorMessage: errorByCode(errorCode).message,
    })),
  }),
});
