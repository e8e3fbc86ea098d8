/**
 * Creates handlers for requests about a single group. A handler passes the request to the coordinator shard
 * that owns the group. It returns an error if this node is not the group's coordinator.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { GroupCoordinatorShard } from '../group/shard.ts';
import { type ApiAcls, aclOn } from '../security/requiredAcls.ts';
import { type Handler, type HandlerDefinition, handler, type RequestContext } from './handler.ts';

interface GroupHandlerDefinition<A extends Api> extends Pick<HandlerDefinition<A>, 'api' | 'failed'> {
  /** Defaults to READ on the group, which is what members need. */
  readonly acls?: ApiAcls<A>;
  /**
   * Returns an error response if the request is invalid. As in Kafka, this error takes precedence over
   * coordinator errors. By default, only an empty group ID is rejected.
   */
  validate?(
    request: Decoded<A['request']>,
    context: RequestContext,
    broker: Broker,
  ): Encodable<A['response']> | undefined;
  /** @param shard the coordinator shard that owns the group */
  handle(
    shard: GroupCoordinatorShard,
    request: Decoded<A['request']>,
    context: RequestContext,
    respond: (response: Encodable<A['response']>) => void,
  ): void;
}

const defaultAcls: ApiAcls<Api> = {
  request: (request) => [aclOn('group', 'read', (request as { readonly groupId: string }).groupId)],
};

/**
 * Returns the shard that owns the group, or an error if the ID is empty or this node is not the coordinator.
 */
export function findGroupShard(broker: Broker, groupId: string): ReturnType<Broker['groups']['find']> {
  return groupId === ''
    ? { shard: undefined, error: errorCodes.INVALID_GROUP_ID }
    : broker.groups.find(groupId);
}

export function groupHandler<A extends Api>({
  api,
  acls = defaultAcls,
  validate,
  handle,
  failed,
}: GroupHandlerDefinition<A>): Handler {
  return handler<A>({
    api,
    acls,
    handle(broker, request, context, respond) {
      const { groupId } = request as { readonly groupId: string };
      const errorResponse = validate?.(request, context, broker);
      const { shard, error } = findGroupShard(broker, groupId);
      if (errorResponse !== undefined) respond(errorResponse);
      else if (shard === undefined) respond(failed(request, error, context.apiVersion));
      else handle(shard, request, context, respond);
    },
    failed,
  });
}

/** The ACLs of the requests that describe consumer, share and streams groups. */
export const describeGroupsAcls = {
  items: [
    {
      requestField: 'groupIds',
      responseField: 'groups',
      required: (groupId: string) => aclOn('group', 'describe', groupId),
    },
  ],
} as const;
