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
 * @param atController what passes the request on and answers for the controller
 * @param changeOf a resource of the request, as the checks want it
 */
export function alterConfigsHandler<R extends Resource>(
  atController: Handler,
  changeOf: (resource: R) => ResourceChange,
): Handler {
  return {
    ...atController,
    handle(broker, body, context, respond) {
      if (context.askedBy === 'broker') {
        // Another broker has looked at it before it passed it on.
        atController.handle(broker, body, context, respond);
        return;
      }
      const request = body as { readonly resources: readonly R[]; readonly validateOnly: boolean };
      const changes = request.resources.map(changeOf);
      const refusals = refusalsOf(changes, broker);
      const levels = changes.filter((change, index) => refusals[index] === undefined && isLogger(change));
      const level = levels.flatMap(({ configs }) => configs).at(-1)?.value;
      if (typeof level === 'string' && !request.validateOnly) broker.logLevel = level;
      const answer = (decided: Response['responses']): void => {
        const left = [...decided];
        const responses = request.resources.map(({ resourceType, resourceName }, index) => {
          const refusal = refusals[index];
          if (refusal === undefined && isLogger({ resourceType })) {
            return { errorCode: errorCodes.NONE, errorMessage: null, resourceType, resourceName };
          }
          if (refusal === undefined) return left.shift() as Response['responses'][number];
          const { code: errorCode, message: errorMessage } = refusal;
          return { errorCode, errorMessage, resourceType, resourceName };
        });
        respond({ responses } as Encodable<Api['response']>);
      };
      const passed = request.resources.filter(
        (resource, index) => refusals[index] === undefined && !isLogger(resource),
      );
      if (passed.length === 0) answer([]);
      else {
        atController.handle(broker, { ...request, resources: passed }, context, (response) =>
          answer((response as Response).responses),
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
export function notAltered(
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
