/**
 * The logic shared by AlterConfigs and IncrementalAlterConfigs. The receiving broker validates the resources
 * and forwards the valid ones to the controller. The response has one entry per resource, in request order.
 */
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import type { alterConfigsApi } from '../../../formats/protocol/messages/alterConfigs.ts';
import type { Api, Encodable } from '../../../formats/protocol/schema.ts';
import { type ResourceChange, validateConfigChanges } from '../config/alterConfigsChecks.ts';
import { loggerResource } from '../controller/metadataImage.ts';
import { configResourceAcl } from '../security/requiredAcls.ts';
import type { Handler } from './handler.ts';

type Response = Encodable<typeof alterConfigsApi.response>;

interface Resource {
  readonly resourceType: number;
  readonly resourceName: string;
}

export const alterConfigsAcls = {
  items: [
    {
      requestField: 'resources',
      responseField: 'responses',
      required: (resource: Resource) => configResourceAcl('alterConfigs', resource),
    },
  ],
} as const;

/**
 * @param forwardingHandler the handler that runs the request on the controller
 * @param toChange converts a resource of the request for validation
 */
export function alterConfigsHandler<R extends Resource>(
  forwardingHandler: Handler,
  toChange: (resource: R) => ResourceChange,
): Handler {
  return {
    ...forwardingHandler,
    handle(broker, body, context, respond) {
      if (context.origin === 'broker') {
        // The forwarding broker has already validated the request.
        forwardingHandler.handle(broker, body, context, respond);
        return;
      }
      const request = body as { readonly resources: readonly R[]; readonly validateOnly: boolean };
      const changes = request.resources.map(toChange);
      const errors = validateConfigChanges(changes, broker);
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

/** Logger configs are local to a broker and are not sent to the controller. */
function isLogger({ resourceType }: Pick<Resource, 'resourceType'>): boolean {
  return resourceType === loggerResource;
}

/**
 * Builds a response in which every resource has the same error, for example when no controller is reachable.
 */
export function alterConfigsErrorResponse(
  { resources }: { readonly resources: readonly Resource[] },
  errorCode: number,
): Response {
  return {
    responses: resources.map(({ resourceType, resourceName }) => ({
      errorCode,
      errorMessage: getErrorMessage(errorCode),
      resourceType,
      resourceName,
    })),
  };
}
