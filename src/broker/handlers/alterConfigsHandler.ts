/**
 * What the two APIs that alter configs share: the broker that is asked refuses what it may, and the
 * controller decides on the rest. The answer has a line for each resource that was named, in that order.
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { alterConfigsApi } from '../../protocol/messages/alterConfigs.ts';
import type { Api, Encodable } from '../../protocol/schema.ts';
import { type ResourceChange, refusalsOf } from '../config/alterConfigsChecks.ts';
import { loggerResource } from '../controller/metadataImage.ts';
import type { Handler } from './handler.ts';

type Response = Encodable<typeof alterConfigsApi.response>;

interface Resource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/**
 * @param forwardingHandler what passes the request on and answers for the controller
 * @param toChange a resource of the request, as the checks want it
 */
export function alterConfigsHandler<R extends Resource>(
  forwardingHandler: Handler,
  toChange: (resource: R) => ResourceChange,
): Handler {
  return {
    ...forwardingHandler,
    handle(broker, body, context, respond) {
      if (context.origin === 'broker') {
        // Another broker has looked at it before it passed it on.
        forwardingHandler.handle(broker, body, context, respond);
        return;
      }
      const request = body as { readonly resources: readonly R[]; readonly validateOnly: boolean };
      const changes = request.resources.map(toChange);
      const errors = refusalsOf(changes, broker);
      const loggerChanges = changes.filter(
        (change, index) => errors[index] === undefined && isLogger(change),
      );
      const level = loggerChanges.flatMap(({ configs }) => configs).at(-1)?.value;
      if (typeof level === 'string' && !request.validateOnly) broker.logLevel = level;
      const sendResponse = (controllerResults: Response['responses']): void => {
        const remaining = [...controllerResults];
        const responses = request.resources.map(({ resourceType, resourceName }, index) => {
          const error = errors[index];
          if (error === undefined && isLogger({ resourceType })) {
            return { errorCode: errorCodes.NONE, errorMessage: null, resourceType, resourceName };
          }
          if (error === undefined) return remaining.shift() as Response['responses'][number];
          const { code: errorCode, message: errorMessage } = error;
          return { errorCode, errorMessage, resourceType, resourceName };
        });
        respond({ responses } as Encodable<Api['response']>);
      };
      const forwarded = request.resources.filter(
        (resource, index) => errors[index] === undefined && !isLogger(resource),
      );
      if (forwarded.length === 0) sendResponse([]);
      else {
        forwardingHandler.handle(broker, { ...request, resources: forwarded }, context, (response) =>
          sendResponse((response as Response).responses),
        );
      }
    },
  };
}

/** A broker's loggers are its own: the controller knows nothing of them. */
function isLogger({ resourceType }: Pick<Resource, 'resourceType'>): boolean {
  return resourceType === loggerResource;
}

/** The answer when no controller could be reached. */
export function alterConfigsErrorResponse(
  { resources }: { readonly resources: readonly Resource[] },
  errorCode: number,
): Response {
  return {
    responses: resources.map(({ resourceType, resourceName }) => ({
      errorCode,
      errorMessage: null,
      resourceType,
      resourceName,
    })),
  };
}
