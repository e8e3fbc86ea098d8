/** The security options of a cluster's listeners. */
import type { JsonWebKeyInput } from 'node:crypto';
import type { TokenRules } from '../../broker/sasl/tokenRules.ts';

/** The types of Node.js 22 and 26 declare it under different names. */
export type JsonWebKey = JsonWebKeyInput['key'] & { readonly kid?: unknown };

export type SaslMechanismName = 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512' | 'OAUTHBEARER';

/** The rules for accepting OAUTHBEARER tokens. */
export interface TokenSettings extends TokenRules {
  /** The trusted public keys and shared secrets. If omitted, only unsigned tokens are accepted. */
  readonly keys?: readonly JsonWebKey[];
}

/** Enables ACL checks, as with Kafka's StandardAuthorizer. */
export interface AuthorizerSettings {
  /** Kafka's `super.users`: principals such as `User:admin`. */
  readonly superUsers: readonly string[];
  /** Kafka's `allow.everyone.if.no.acl.found`. */
  readonly allowsWithoutAcl: boolean;
}

/**
 * The encryption, authentication and authorization of client connections. `tls` and `sasl` select Kafka's
 * security protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.
 */
export interface ListenerSecurity {
  /** In PEM format. If `clientCa` is set, clients need a certificate signed by it. */
  readonly tls?: { readonly cert: string; readonly key: string; readonly clientCa?: string };
  readonly sasl?: {
    readonly mechanisms: readonly SaslMechanismName[];
    readonly users: readonly { readonly name: string; readonly password: string }[];
    /** Kafka's `connections.max.reauth.ms`. 0 disables re-authentication. */
    readonly maxReauthMs: number;
    /** If true, the clients of the first listener may omit the login. They are then `ANONYMOUS`. */
    readonly isOptional?: boolean;
    /** Used only with OAUTHBEARER. */
    readonly tokens?: TokenSettings;
  };
  /** If omitted, every authenticated client has all permissions. */
  readonly authorizer?: AuthorizerSettings;
}
