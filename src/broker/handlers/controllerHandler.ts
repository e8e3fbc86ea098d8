/**
 * Handlers of the requests that only the active controller decides. Whichever node is asked passes the
 * request on and waits out an election, so that a client need not know who the controller is (KIP-590).
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import type { ControllerResult, ControllerState } from '../controller/controller.ts';
import type { MutationQuota } from '../security/mutationQuotas.ts';
import type { Needs } from '../security/needs.ts';
import type { Handler, HandlerDefinition } from './handler.ts';

/** How long a request waits for a controller, as long as Kafka's own default request timeout. */
const forwardTimeoutMs = 30_000;

type ControllerApi<A extends Api> = ControllerOperation<A> &
  ({ readonly forClients: true; readonly needs: Needs<A> } | { readonly forClients: false });

interface ControllerOperation<A extends Api> extends Pick<HandlerDefinition<A>, 'api' | 'failed'> {
  /** @param quota of the partitions that the client may create and delete */
  decide(
    state: ControllerState,
    request: Decoded<A['request']>,
    quota: MutationQuota,
  ): ControllerResult<Encodable<A['response']>>;
  /** From which version on clients understand that their quota is used up (KIP-599). */
  readonly strictQuotaVersion?: number;
  /** The answer when no controller could be reached, where it is another than `failed`. */
  readonly failedWithoutController?: HandlerDefinition<A>['failed'];
}

export function controllerHandler<A extends Api>(definition: ControllerApi<A>): Handler {
  const {
    api,
    forClients,
    decide,
    failed,
    failedWithoutController = failed,
    strictQuotaVersion = 0,
  } = definition;
  return {
    api,
    forClients,
    acls: (definition.forClients ? definition.needs : {}) as Handler['acls'],
    handle(broker, body, context, respond) {
      const request = body as Decoded<A['request']>;
      const fail = (errorCode: number): Encodable<A['response']> | undefined =>
        failedWithoutController(request, errorCode, context.apiVersion);
      if (broker.controller !== undefined) {
        const isStrict = context.apiVersion >= strictQuotaVersion;
        const quota = broker.mutationQuotas.of(context, isStrict, broker.timers.now);
        broker.controller.apply(
          (state) => decide(state, request, quota),
          (response) => {
            const lostLeadership = response === undefined && context.origin === 'client';
            respond(lostLeadership ? fail(errorCodes.NOT_CONTROLLER) : response);
          },
        );
      } else if (context.origin === 'broker') {
        // Another node passed it on, to a controller that is none any more: it will look again.
        respond(undefined);
      } else {
        const deadline = broker.timers.now + forwardTimeoutMs;
        const onResponse = (response: Encodable<A['response']> | undefined): void =>
          respond(response ?? fail(errorCodes.REQUEST_TIMED_OUT));
        broker.controllerChannel.sendWithRetries(
          api,
          context.apiVersion,
          request,
          deadline,
          onResponse,
          context,
        );
      }
    },
    failed: failed as Handler['failed'],
  };
}
