/** Matches a decoded request against the scope of a fault, and applies a fault to the request. */
import type { Fault, FaultableApi } from '../../formats/faults/fault.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { fetchApi } from '../../formats/protocol/messages/fetch.ts';
import { produceApi } from '../../formats/protocol/messages/produce.ts';
import type { Api, Decoded, Encodable } from '../../formats/protocol/schema.ts';
import type { Broker } from './broker.ts';
import type { FetchRequest } from './fetch/fetchSession.ts';
import { copyProduceRequest, type ProduceRequest } from './handlers/00-produce.ts';
import type { Handler, RequestContext } from './handlers/handler.ts';
import type { FaultTarget } from './requestFaults.ts';
import { handleAuthorized } from './security/handleAuthorized.ts';

type Request = Decoded<Api['request']>;
type Respond = (response: Encodable<Api['response']> | undefined) => void;
type TopicItem =
  string | { readonly name?: string | null; readonly topic?: string; readonly topicId?: string };
type Lists = Readonly<Record<string, readonly TopicItem[] | null | undefined>>;

/** The fields that name a group, across the APIs and their versions. */
interface GroupFields {
  readonly groupId?: string;
  readonly groups?: readonly { readonly groupId: string }[];
  readonly keyType?: number;
  readonly key?: string;
  readonly coordinatorKeys?: readonly string[];
}

/** The fields that list the topics of a request, across the APIs and their versions. */
const topicFields = ['topics', 'topicData', 'topicNames'];
/** The field that lists the topics of a response, if it is not `topics`. */
const responseFields: Partial<Record<FaultableApi, string>> = {
  Produce: 'responses',
  DeleteTopics: 'responses',
};
const groupKeyType = 0;

export class FaultableRequest implements FaultTarget {
  readonly #broker: Broker;
  readonly #handler: Handler;
  readonly #request: Request;
  readonly #context: RequestContext;

  constructor(broker: Broker, handler: Handler, request: Request, context: RequestContext) {
    this.#broker = broker;
    this.#handler = handler;
    this.#request = request;
    this.#context = context;
  }

  get api(): string {
    return this.#handler.api.name;
  }

  get clientId(): string {
    return this.#context.clientId;
  }

  /** An incremental fetch lists only the partitions that have changed, so its session counts too. */
  hasTopic(topic: string): boolean {
    const inSession =
      this.#handler.api === fetchApi
        ? this.#broker.fetchSessions.listPartitions(this.#request as FetchRequest)
        : [];
    return [...listTopics(this.#request), ...inSession].some((item) => this.#isTopic(item, topic));
  }

  hasGroup(group: string): boolean {
    const { groupId, groups = [], keyType, key, coordinatorKeys = [] } = this.#request as GroupFields;
    const keys = keyType === groupKeyType ? [key, ...coordinatorKeys] : [];
    return [groupId, ...groups.map((item) => item.groupId), ...keys].includes(group);
  }

  /**
   * Applies the fault.
   * @param disconnect closes the connection, and logs the reason
   */
  apply(fault: Fault, respond: Respond, disconnect: (reason: string) => void): void {
    const { effect, topic } = fault;
    const { timers } = this.#broker;
    switch (effect.kind) {
      case 'disconnect':
        disconnect(`an injected fault interrupted ${this.api}`);
        return;
      case 'dropResponse':
        this.#execute(() => disconnect(`an injected fault dropped the response to ${this.api}`));
        return;
      case 'delay': {
        const request =
          this.#handler.api === produceApi
            ? copyProduceRequest(this.#request as ProduceRequest)
            : this.#request;
        const timer = timers.schedule(timers.now + effect.delayMs, () =>
          this.#execute(respond, undefined, request),
        );
        this.#context.onClose(() => timer.cancel());
        return;
      }
      case 'duplicate':
        this.#execute(respond, fault);
        return;
      case 'error':
        // The Fetch handler fails a single topic itself, because the session must record the whole request.
        if (topic !== undefined && this.#handler.api === fetchApi) this.#execute(respond, fault);
        else this.#fail(fault, errorCodes[effect.error], respond, disconnect);
    }
  }

  #execute(respond: Respond, fault?: Fault, request = this.#request): void {
    handleAuthorized(this.#handler, this.#broker, request, { ...this.#context, fault }, respond);
  }

  /**
   * Fails the fault's topic and executes the rest of the request. Without a topic, the whole request fails.
   */
  #fail(
    { api, topic }: Fault,
    errorCode: number,
    respond: Respond,
    disconnect: (reason: string) => void,
  ): void {
    const isAffected = (item: TopicItem): boolean => topic === undefined || this.#isTopic(item, topic);
    const affected = filterTopics(this.#request, isAffected);
    const rest = filterTopics(this.#request, (item) => !isAffected(item));
    const failure = this.#handler.failed(affected, errorCode, this.#context.apiVersion);
    const field = responseFields[api] ?? 'topics';
    const finish: Respond = (response) => {
      if (failure === undefined) disconnect(`an injected fault rejected ${api}`);
      else if (response === undefined) respond(failure);
      else {
        const items = [response, failure].flatMap((part) => (part as Lists)[field] ?? []);
        respond({ ...response, [field]: items });
      }
    };
    if (listTopics(rest).length === 0) finish(undefined);
    else this.#execute(finish, undefined, rest);
  }

  #isTopic(item: TopicItem, topic: string): boolean {
    if (typeof item === 'string') return item === topic;
    return (this.#broker.image.topicsById.get(item.topicId ?? '')?.name ?? item.name ?? item.topic) === topic;
  }
}

function listTopics(request: Request): readonly TopicItem[] {
  return topicFields.flatMap((field) => (request as Lists)[field] ?? []);
}

function filterTopics(request: Request, predicate: (item: TopicItem) => boolean): Request {
  const lists = topicFields.flatMap((field) => {
    const items = (request as Lists)[field];
    return items ? [[field, items.filter(predicate)]] : [];
  });
  return { ...request, ...Object.fromEntries(lists) };
}
