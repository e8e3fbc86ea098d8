/** SaslHandshake: selects the SASL mechanism. It fails on a listener without SASL. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { saslHandshakeApi } from '../../../formats/protocol/messages/saslHandshake.ts';
import { handler } from './handler.ts';

export const saslHandshake = handler({
  api: saslHandshakeApi,
  acls: {},
  handle(_broker, request, context, respond) {
    const { authenticator } = context;
    if (authenticator === undefined) {
      respond({ errorCode: errorCodes.ILLEGAL_SASL_STATE, mechanisms: [] });
      return;
    }
    const response = authenticator.handshake(request.mechanism, context.apiVersion);
    respond(response);
    if (response.errorCode !== errorCodes.NONE) context.closeConnection('authentication failed');
  },
  failed: (_request, errorCode) => ({ errorCode, mechanisms: [] }),
});
