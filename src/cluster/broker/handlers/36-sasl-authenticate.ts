/**
 * SaslAuthenticate: processes one SASL token. A failure is delayed to slow down password guessing, and then
 * closes the connection.
 */
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { saslAuthenticateApi } from '../../../formats/protocol/messages/saslAuthenticate.ts';
import { handler } from './handler.ts';

export const saslAuthenticate = handler({
  api: saslAuthenticateApi,
  acls: {},
  handle(broker, request, context, respond) {
    const { authenticator } = context;
    if (authenticator === undefined) {
      const errorMessage = 'SaslAuthenticate request received after successful authentication';
      respond({ errorCode: errorCodes.ILLEGAL_SASL_STATE, errorMessage, authBytes: Buffer.alloc(0) });
      return;
    }
    const response = authenticator.authenticate(request.authBytes, broker.timers.now);
    if (response.errorCode === errorCodes.NONE) {
      respond(response);
      return;
    }
    broker.timers.schedule(
      broker.timers.now + broker.configs.number('connection.failed.authentication.delay.ms'),
      () => {
        respond(response);
        context.closeConnection(response.reason ?? 'authentication failed');
      },
    );
  },
  failed: (_request, errorCode) => ({
    errorCode,
    errorMessage: getErrorMessage(errorCode),
    authBytes: Buffer.alloc(0),
  }),
});
