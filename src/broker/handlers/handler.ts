/**
 * What a handler is: one API, the rights that it takes, how a node answers a request of it, and how it says
 * that the request failed. A handler answers once, now or later, or with undefined when the request has no
 * answer (a produce with acks=0).
 */
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { ClientFacts } from '../config/clientPattern.ts';
import type { Authenticator } from '../sasl/authenticator.ts';
import type { Needs } from '../security/needs.ts';
import type { Rights } from '../security/rights.ts';

export interface RequestContext {
  readonly apiVersion: number;
  /** Another node of the cluster asks for itself, or passes on what a client has asked it. */
  readonly origin: 'client' | 'broker';
  /** Empty when the client gives none. */
  readonly clientId: string;
  /**
   * Who is logged in, or has shown a certificate; `ANONYMOUS` for anybody else. Empty when a node asks for
   * itself.
   */
  readonly user: string;
  /** As Kafka prints it: `/127.0.0.1`. */
  readonly clientHost: string;
  /** By the names that subscriptions to metrics match clients with (KIP-714). */
  clientAttributes(): ClientFacts;
  /** The login of this connection; undefined on a listener without logins, and for other nodes. */
  readonly authenticator: Authenticator | undefined;
  /**
   * What the client may do. What the handler says that it needs has been looked at before it sees the
   * request; it looks itself where that hangs on what it finds.
   */
  readonly permissions: Rights;
  /** For how many milliseconds the request has kept the processor busy so far. */
  processingMs(): number;
  /** Unanswered requests of a client are forgotten when it goes; those of other nodes never are. */
  onClose(cancel: () => void): void;
  /** Runs `gone` when the connection ends, however long after the answer. @returns stops that */
  watchConnection(listener: () => void): () => void;
  /** Ends the connection, as Kafka does where no error can be told (acks=0), or after a login that failed. */
  closeConnection(reason?: string): void;
}

export interface HandlerDefinition<A extends Api> {
  readonly api: A;
  /** Nothing for what everybody may ask. */
  readonly acls: Needs<A>;
  handle(
    broker: Broker,
    request: Decoded<A['request']>,
    context: RequestContext,
    respond: (response: Encodable<A['response']> | undefined) => void,
  ): void;
  /**
   * The answer when the request fails as a whole, in the shape that its version has for it.
   * @returns undefined where an error cannot be told: a produce with acks=0
   */
  failed(
    request: Decoded<A['request']>,
    errorCode: number,
    version: number,
  ): Encodable<A['response']> | undefined;
}

/** A handler without its types, for the table. */
export interface Handler extends HandlerDefinition<Api> {
  /** Whether clients may call it; the others are for nodes among themselves. */
  readonly forClients: boolean;
  /** Whether ApiVersions leaves it out all the same. */
  readonly isUnlisted?: boolean;
}

/** Declares a handler that clients may call. */
export function handler<A extends Api>(definition: HandlerDefinition<A>): Handler {
  return { ...(definition as unknown as HandlerDefinition<Api>), forClients: true };
}

/** Declares a handler that clients may call, and are not told of, so that they do without. */
export function unlistedHandler<A extends Api>(definition: HandlerDefinition<A>): Handler {
  return { ...handler(definition), isUnlisted: true };
}

/** Declares a handler that only nodes of the cluster call; ApiVersions does not list it. */
export function internalHandler<A extends Api>(definition: Omit<HandlerDefinition<A>, 'needs'>): Handler {
  return { ...(definition as unknown as HandlerDefinition<Api>), acls: {}, forClients: false };
}
