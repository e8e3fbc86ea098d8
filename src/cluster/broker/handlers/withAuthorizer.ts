/** Wraps a handler that changes ACLs, so that it fails with SECURITY_DISABLED if there is no authorizer. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { Handler } from './handler.ts';

export function withAuthorizer(inner: Handler): Handler {
  return {
    ...inner,
    handle(broker, request, context, respond) {
      if (broker.authorizer !== undefined) inner.handle(broker, request, context, respond);
      else respond(inner.failed(request, errorCodes.SECURITY_DISABLED, context.apiVersion));
    },
  };
}
