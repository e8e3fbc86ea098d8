/**
 * Handlers of the requests about one consumer group: its shard answers, or the client hears that it must look
 * elsewhere.
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import type { GroupCoordinatorShard } from '../group/shard.ts';
import { type Needs, on } from '../security/needs.ts';
import { type Handler, type HandlerDefinition, handler, type RequestContext } from './handler.ts';

interface GroupApi<A extends Api> extends Pick<HandlerDefinition<A>, 'api' | 'failed'> {
  /** To read the group, when left out: what its members need. */
  readonly needs?: Needs<A>;
  /**
   * The answer to a request that is wrong whatever the group; Kafka gives it before it looks for a
   * coordinator. When left out, a group must have a name.
   */
  validate?(request: Decoded<A['request']>, context: RequestContext): Encodable<A['response']> | undefined;
  /** @param shard the part of the coordinator that the group lives in */
  handle(
    shard: GroupCoordinatorShard,
    request: Decoded<A['request']>,
    context: RequestContext,
    respond: (response: Encodable<A['response']>) => void,
  ): void;
}

const defaultAcls: Needs<Api> = {
  whole: (request) => [on('group', 'read', (request as { readonly groupId: string }).groupId)],
};

export function groupHandler<A extends Api>({
  api,
  needs: acls = defaultAcls,
  validate,
  handle,
  failed,
}: GroupApi<A>): Handler {
  return handler<A>({
    api,
    acls,
    handle(broker, request, context, respond) {
      const { groupId } = request as { readonly groupId: string };
      const errorResponse = validate?.(request, context);
      const { shard, error } =
        groupId === ''
          ? { shard: undefined, error: errorCodes.INVALID_GROUP_ID }
          : broker.groups.find(groupId);
      if (errorResponse !== undefined) respond(errorResponse);
      else if (shard === undefined) respond(failed(request, error, context.apiVersion));
      else handle(shard, request, context, respond);
    },
    failed,
  });
}
