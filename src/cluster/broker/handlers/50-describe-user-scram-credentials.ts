/** DescribeUserScramCredentials: lists the SCRAM credentials stored in the cluster metadata (KIP-554). */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { describeUserScramCredentialsApi } from '../../../formats/protocol/messages/describeUserScramCredentials.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

export const describeUserScramCredentials = handler({
  api: describeUserScramCredentialsApi,
  acls: { request: () => [clusterAcl('describe')] },
  handle({ image: { scramUsers } }, { users }, _context, respond) {
    const requested =
      users === null || users.length === 0 ? [...scramUsers.names()] : users.map(({ name }) => name);
    const results = [...new Set(requested)].map((user) => {
      const fail = (errorCode: number, errorMessage: string) => ({
        user,
        errorCode,
        errorMessage: `${errorMessage}: ${user}`,
        credentialInfos: [],
      });
      if (requested.indexOf(user) !== requested.lastIndexOf(user)) {
        const message = 'Cannot describe SCRAM credentials for the same user twice in a single request';
        return fail(errorCodes.DUPLICATE_RESOURCE, message);
      }
      const credentialInfos = scramUsers.forUser(user);
      if (credentialInfos.length === 0) {
        return fail(
          errorCodes.RESOURCE_NOT_FOUND,
          'Attempt to describe a user credential that does not exist',
        );
      }
      return { user, errorCode: errorCodes.NONE, errorMessage: null, credentialInfos };
    });
    respond({ errorCode: errorCodes.NONE, errorMessage: null, results });
  },
  failed: (_request, errorCode) => ({
    errorCode,
    errorMessage: errorByCode(errorCode).message,
    results: [],
  }),
});
