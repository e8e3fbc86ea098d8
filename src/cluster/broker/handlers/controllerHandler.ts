/**
 * Creates handlers for requests that the active controller executes. Any other node forwards such a request
 * to the controller, and keeps retrying while a controller is being elected. Clients therefore do not need to
 * find the controller (KIP-590).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { ControllerResult, ControllerState } from '../controller/controller.ts';
import type { MutationQuota } from '../security/mutationQuotas.ts';
import type { ApiAcls } from '../security/requiredAcls.ts';
import type { Handler, HandlerDefinition } from './handler.ts';

/** How long a request waits for a controller. This is Kafka's default request timeout. */
const forwardTimeoutMs = 30_000;

type ControllerApi<A extends Api> = ControllerOperation<A> &
  ({ readonly forClients: true; readonly acls: ApiAcls<A> } | { readonly forClients: false });

interface ControllerOperation<A extends Api> extends Pick<HandlerDefinition<A>, 'api' | 'failed'> {
  /** @param quota limits the partitions that the client may create or delete */
  decide(
    state: ControllerState,
    request: Decoded<A['request']>,
    quota: MutationQuota,
    apiVersion: number,
  ): ControllerResult<Encodable<A['response']>>;
  /** The first version whose clients understand THROTTLING_QUOTA_EXCEEDED (KIP-599). */
  readonly strictQuotaVersion?: number;
  /** Builds the response for when no controller is reachable. Defaults to `failed`. */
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
    acls: (definition.forClients ? definition.acls : {}) as Handler['acls'],
    handle(broker, body, context, respond) {
      const request = body as Decoded<A['request']>;
      const fail = (errorCode: number): Encodable<A['response']> | undefined =>
        failedWithoutController(request, errorCode, context.apiVersion);
      if (broker.controller !== undefined) {
        const isStrict = context.apiVersion >= strictQuotaVersion;
        const quota = broker.mutationQuotas.forRequest(context, isStrict, broker.timers.now);
        broker.controller.apply(
          (state) => decide(state, request, quota, context.apiVersion),
          (response) => {
            const lostLeadership = response === undefined && context.origin === 'client';
            respond(lostLeadership ? fail(errorCodes.NOT_CONTROLLER) : response);
          },
        );
      } else if (context.origin === 'broker') {
        // This node is no longer the controller. The forwarding node will retry with the new one.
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
