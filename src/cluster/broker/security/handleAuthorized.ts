/**
 * Checks a client's permissions before calling the handler. Unauthorized parts of the request are rejected in
 * the handler's error format, and the handler receives the rest. If the cluster has no authorizer, the
 * handler receives the whole request.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Handler, RequestContext } from '../handlers/handler.ts';
import { allPermissions, type ClientPermissions } from './permissions.ts';
import type { ApiAcls, RequiredAcl, TopicNameResolver } from './requiredAcls.ts';
import type { ResourceType } from './resources.ts';

type Request = Decoded<Api['request']>;
type Response = Encodable<Api['response']>;
type Respond = (response: Response | undefined) => void;
type Fields = Readonly<Record<string, unknown>>;

/** `ItemAcl` without its API type parameter. */
interface UntypedItemAcl {
  readonly requestField: string;
  readonly responseField: string;
  required(item: unknown, resolveTopicName: TopicNameResolver, request: Request): RequiredAcl | undefined;
  replaceError?(item: unknown, permissions: ClientPermissions, image: MetadataImage): number | undefined;
  readonly allOrNothing?: true;
  errorItem?(item: unknown, errorCode: number): Fields;
}

/**
 * The authorized part of a request, and the error responses for the rest. An error response is undefined if
 * the request expects no response.
 */
interface SplitRequest {
  readonly authorized: Request;
  readonly hasAuthorizedItems: boolean;
  readonly errorResponses: readonly (Response | undefined)[];
}

const errorCodeByResourceType: Readonly<Record<ResourceType, number>> = {
  topic: errorCodes.TOPIC_AUTHORIZATION_FAILED,
  group: errorCodes.GROUP_AUTHORIZATION_FAILED,
  cluster: errorCodes.CLUSTER_AUTHORIZATION_FAILED,
  transactionalId: errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  delegationToken: errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
  user: errorCodes.CLUSTER_AUTHORIZATION_FAILED,
};

export function handleAuthorized(
  handler: Handler,
  broker: Broker,
  request: Request,
  context: RequestContext,
  respond: Respond,
): void {
  const { permissions, apiVersion } = context;
  if (permissions === allPermissions) {
    handler.handle(broker, request, context, respond);
    return;
  }
  const { acls } = handler;
  const sendMerged = (responses: readonly (Response | undefined)[]): void => {
    const definedResponses = responses.filter((response) => response !== undefined);
    if (definedResponses.length < responses.length) context.closeConnection();
    else respond(mergeResponses(acls, definedResponses));
  };
  const requestErrors = (acls.request?.(request, apiVersion) ?? []).map((required) =>
    authorizationError(permissions, required),
  );
  const error = requestErrors.find((errorCode) => errorCode !== undefined);
  if (error !== undefined) {
    sendMerged([handler.failed(request, error, apiVersion)]);
    return;
  }
  const resolveTopicName: TopicNameResolver = (topicId) => broker.image.topicsById.get(topicId)?.name;
  const { authorized, hasAuthorizedItems, errorResponses } = splitByPermission(
    handler,
    request,
    context,
    resolveTopicName,
    broker.image,
  );
  if (!hasAuthorizedItems) {
    sendMerged(errorResponses);
    return;
  }
  handler.handle(broker, authorized, context, (response) => {
    const filtered =
      response && (acls.filterResponse?.(response, permissions, request, resolveTopicName) ?? response);
    if (errorResponses.length === 0) respond(filtered);
    else sendMerged([filtered, ...errorResponses]);
  });
}

function authorizationError(permissions: ClientPermissions, required: RequiredAcl): number | undefined {
  const isMet = required.some(({ operation, type, name }) =>
    name === undefined ? permissions.allowsAny(operation, type) : permissions.allows(operation, type, name),
  );
  return isMet ? undefined : errorCodeByResourceType[required[0].type];
}

function splitByPermission(
  { acls, failed }: Handler,
  request: Request,
  { permissions, apiVersion }: RequestContext,
  resolveTopicName: TopicNameResolver,
  image: MetadataImage,
): SplitRequest {
  const fields = request as Fields;
  const lists = itemAcls(acls).filter(({ requestField }) => Array.isArray(fields[requestField]));
  const requestWithoutItems = {
    ...request,
    ...Object.fromEntries(lists.map(({ requestField }) => [requestField, []])),
  };
  const errorResponses: (Response | undefined)[] = [];
  const authorizedLists = lists.map(
    ({
      requestField,
      responseField,
      required,
      replaceError,
      allOrNothing,
      errorItem,
    }): [string, unknown[]] => {
      const items = fields[requestField] as readonly unknown[];
      const errors = items.map((item) => {
        const requirement = required(item, resolveTopicName, request);
        const error = requirement && authorizationError(permissions, requirement);
        if (error === undefined) return undefined;
        return replaceError?.(item, permissions, image) ?? error;
      });
      const isAnyDenied = errors.some((error) => error !== undefined);
      const notAttemptedError =
        allOrNothing === true && isAnyDenied ? errorCodes.OPERATION_NOT_ATTEMPTED : undefined;
      const allowed = items.filter((item, index) => {
        const error = errors[index] ?? notAttemptedError;
        if (error === undefined) return true;
        errorResponses.push(
          errorItem === undefined
            ? failed({ ...requestWithoutItems, [requestField]: [item] }, error, apiVersion)
            : { [responseField]: [errorItem(item, error)] },
        );
        return false;
      });
      return [requestField, allowed];
    },
  );
  if (errorResponses.length === 0) return { authorized: request, hasAuthorizedItems: true, errorResponses };
  const hasAuthorizedItems = authorizedLists.some(([, items]) => items.length > 0);
  return {
    authorized: { ...request, ...Object.fromEntries(authorizedLists) },
    hasAuthorizedItems,
    errorResponses,
  };
}

function itemAcls({ items = [] }: ApiAcls<Api>): readonly UntypedItemAcl[] {
  return items as unknown as readonly UntypedItemAcl[];
}

/** Returns the first response, with the list items of the other responses appended. */
function mergeResponses(acls: ApiAcls<Api>, responses: readonly Response[]): Response {
  const lists = itemAcls(acls).map(({ responseField }) => {
    const items = responses.flatMap((response) => (response as Fields)[responseField] ?? []);
    return [responseField, items];
  });
  return responses.length === 1
    ? (responses[0] as Response)
    : { ...responses[0], ...Object.fromEntries(lists) };
}
