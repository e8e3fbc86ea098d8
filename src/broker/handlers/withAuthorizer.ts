/**
 * Handlers that change rights: without an authorizer there is nobody to go by them, and the client hears so.
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { Handler } from './handler.ts';

export function withAuthorizer(changesRights: Handler): Handler {
  return {
    ...changesRights,
    handle(broker, request, context, respond) {
      if (broker.authorizer !== undefined) changesRights.handle(broker, request, context, respond);
      else respond(changesRights.failed(request, errorCodes.SECURITY_DISABLED, context.apiVersion));
    },
  };
}
