/**
 * The types of request handlers. A handler defines one API: its required permissions, how to process a
 * request, and how to build an error response. It calls `respond` exactly once, with undefined if the request
 * has no response (a produce with acks=0).
 */
import type { Fault } from '../../../formats/faults/fault.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { CloseCause } from '../closeListeners.ts';
import type { ClientAttributes } from '../config/clientPattern.ts';
import type { Authenticator } from '../sasl/authenticator.ts';
import type { ClientPermissions } from '../security/permissions.ts';
import type { ApiAcls } from '../security/requiredAcls.ts';

export interface RequestContext {
  readonly apiVersion: number;
  /** `broker` if another node sent the request, either for itself or on behalf of a client. */
  readonly origin: 'client' | 'broker';
  /** Empty if the client did not send one. */
  readonly clientId: string;
  /**
   * The SASL user or the subject of the client certificate, or else `ANONYMOUS`. Empty for a node's own
   * requests.
   */
  readonly user: string;
  /** The address in Kafka's format, such as `/127.0.0.1`. */
  readonly clientHost: string;
  /** Returns the attributes that client metrics subscriptions match against (KIP-714). */
  clientAttributes(): ClientAttributes;
  /**
   * The SASL state of this connection. Undefined on a listener without SASL and for requests from other
   * nodes.
   */
  readonly authenticator: Authenticator | undefined;
  /**
   * The client's permissions. The permissions in the handler's `acls` are checked before the handler runs.
   * Use this field for additional checks that depend on data that is not in the request.
   */
  readonly permissions: ClientPermissions;
  /** An injected fault that the handler applies: duplicates in Produce, or one topic's error in Fetch. */
  readonly fault?: Fault | undefined;
  /** Returns the processing time that the request has used so far. */
  processingMs(): number;
  /**
   * Registers a callback that cancels the pending request if the client disconnects. It is never called for
   * requests from other nodes.
   */
  onClose(cancel: () => void): void;
  /** Identifies the client's connection. Undefined for requests from other nodes. */
  readonly connection?: object;
  /**
   * Calls `listener` when the connection closes, even after the response was sent.
   * @returns a function that removes the listener
   */
  watchConnection(listener: (cause: CloseCause) => void): () => void;
  /** Closes the connection, as Kafka does after an acks=0 error or a failed authentication. */
  closeConnection(reason?: string): void;
}

export interface HandlerDefinition<A extends Api> {
  readonly api: A;
  /** The required permissions. Empty if anyone may call the API. */
  readonly acls: ApiAcls<A>;
  handle(
    broker: Broker,
    request: Decoded<A['request']>,
    context: RequestContext,
    respond: (response: Encodable<A['response']> | undefined) => void,
  ): void;
  /**
   * Builds the error response for a request that fails as a whole, in the format of its version.
   * @returns undefined if the request has no response (a produce with acks=0)
   */
  failed(
    request: Decoded<A['request']>,
    errorCode: number,
    version: number,
  ): Encodable<A['response']> | undefined;
}

/** A handler without its API type parameter, as stored in the handler table. */
export interface Handler extends HandlerDefinition<Api> {
  /** True if clients may call the API. False if the API is used only between nodes. */
  readonly forClients: boolean;
  /** True if the ApiVersions response omits the API even though clients may call it. */
  readonly isUnlisted?: boolean;
}

/** Defines a handler that clients may call. */
export function handler<A extends Api>(definition: HandlerDefinition<A>): Handler {
  return { ...(definition as unknown as HandlerDefinition<Api>), forClients: true };
}

/**
 * Defines a handler that clients may call but that ApiVersions does not list, so clients normally do not use
 * it.
 */
export function unlistedHandler<A extends Api>(definition: HandlerDefinition<A>): Handler {
  return { ...handler(definition), isUnlisted: true };
}

/** Defines a handler that only other nodes may call. ApiVersions does not list it. */
export function internalHandler<A extends Api>(definition: Omit<HandlerDefinition<A>, 'acls'>): Handler {
  return { ...(definition as unknown as HandlerDefinition<Api>), acls: {}, forClients: false };
}
