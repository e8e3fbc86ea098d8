/**
 * A client's request on its way to its handler: what the client may not do is refused here, in the shape that
 * the handler has for errors, and the handler sees what is left. Where nobody's rights are looked at, it sees
 * all.
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { Handler, RequestContext } from '../handlers/handler.ts';
import type { Need, Needs, TopicName } from './needs.ts';
import type { ResourceType } from './resources.ts';
import { everyRight, type Rights } from './rights.ts';

type Request = Decoded<Api['request']>;
type Response = Encodable<Api['response']>;
type Respond = (response: Response | undefined) => void;
type Fields = Readonly<Record<string, unknown>>;

/** A list of any request: `Each` without its types. */
interface List {
  readonly asked: string;
  readonly answered: string;
  need(item: unknown, topicName: TopicName, request: Request): Need | undefined;
  readonly together?: true;
  refused?(item: unknown, errorCode: number): Fields;
}

/**
 * What of a request its handler may see, and the answers to the rest: undefined where an error cannot be
 * told.
 */
interface Divided {
  readonly left: Request;
  readonly isAnyLeft: boolean;
  readonly refusals: readonly (Response | undefined)[];
}

const errorsOfTypes: Readonly<Record<ResourceType, number>> = {
  topic: errorCodes.TOPIC_AUTHORIZATION_FAILED,
  group: errorCodes.GROUP_AUTHORIZATION_FAILED,
  cluster: errorCodes.CLUSTER_AUTHORIZATION_FAILED,
  transactionalId: errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  delegationToken: errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
  user: errorCodes.CLUSTER_AUTHORIZATION_FAILED,
};

export function handleWithRights(
  handler: Handler,
  broker: Broker,
  request: Request,
  context: RequestContext,
  respond: Respond,
): void {
  const { permissions, apiVersion } = context;
  if (permissions === everyRight) {
    handler.handle(broker, request, context, respond);
    return;
  }
  const { acls } = handler;
  const tell = (answers: readonly (Response | undefined)[]): void => {
    const known = answers.filter((answer) => answer !== undefined);
    if (known.length < answers.length) context.closeConnection();
    else respond(merged(acls, known));
  };
  const missing = (acls.whole?.(request, apiVersion) ?? []).map((need) => errorOf(permissions, need));
  const error = missing.find((each) => each !== undefined);
  if (error !== undefined) {
    tell([handler.failed(request, error, apiVersion)]);
    return;
  }
  const topicName: TopicName = (topicId) => broker.image.topicsById.get(topicId)?.name;
  const { left, isAnyLeft, refusals } = divide(handler, request, context, topicName);
  if (!isAnyLeft) {
    tell(refusals);
    return;
  }
  handler.handle(broker, left, context, (response) => {
    const shown = response && (acls.shown?.(response, permissions, request, topicName) ?? response);
    if (refusals.length === 0) respond(shown);
    else tell([shown, ...refusals]);
  });
}

function errorOf(rights: Rights, need: Need): number | undefined {
  const isMet = need.some(({ operation, type, name }) =>
    name === undefined ? rights.mayOnAny(operation, type) : rights.may(operation, type, name),
  );
  return isMet ? undefined : errorsOfTypes[need[0].type];
}

function divide(
  { acls, failed }: Handler,
  request: Request,
  { permissions, apiVersion }: RequestContext,
  topicName: TopicName,
): Divided {
  const fields = request as Fields;
  const lists = listsOf(acls).filter(({ asked }) => Array.isArray(fields[asked]));
  const emptied = { ...request, ...Object.fromEntries(lists.map(({ asked }) => [asked, []])) };
  const refusals: (Response | undefined)[] = [];
  const left = lists.map(({ asked, answered, need, together, refused }): [string, unknown[]] => {
    const items = fields[asked] as readonly unknown[];
    const errors = items.map((item) => {
      const needed = need(item, topicName, request);
      return needed && errorOf(permissions, needed);
    });
    const isAnyRefused = errors.some((error) => error !== undefined);
    const others = together === true && isAnyRefused ? errorCodes.OPERATION_NOT_ATTEMPTED : undefined;
    const kept = items.filter((item, index) => {
      const error = errors[index] ?? others;
      if (error === undefined) return true;
      refusals.push(
        refused === undefined
          ? failed({ ...emptied, [asked]: [item] }, error, apiVersion)
          : { [answered]: [refused(item, error)] },
      );
      return false;
    });
    return [asked, kept];
  });
  if (refusals.length === 0) return { left: request, isAnyLeft: true, refusals };
  const isAnyLeft = left.some(([, items]) => items.length > 0);
  return { left: { ...request, ...Object.fromEntries(left) }, isAnyLeft, refusals };
}

function listsOf({ each = [] }: Needs<Api>): readonly List[] {
  return each as unknown as readonly List[];
}

/** The first answer, with what the others tell in their lists. */
function merged(needs: Needs<Api>, answers: readonly Response[]): Response {
  const lists = listsOf(needs).map(({ answered }) => {
    const items = answers.flatMap((answer) => (answer as Fields)[answered] ?? []);
    return [answered, items];
  });
  return answers.length === 1 ? (answers[0] as Response) : { ...answers[0], ...Object.fromEntries(lists) };
}
