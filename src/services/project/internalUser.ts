/**
 * The super user that Eddy's own client uses on a cluster that Eddy has started and that requires a login.
 */
import { randomBytes } from 'node:crypto';
import type { ClusterSecurity } from '../../client/model.ts';
import type { ServerOptions } from '../../cluster/server/control.ts';

const username = 'eddy-internal';

export interface ClusterAccess {
  /** The options to start the cluster with. */
  readonly options: ServerOptions;
  /** The security settings of a client that has all permissions on that cluster. */
  readonly security: ClusterSecurity;
}

/** Adds the user if the cluster requires a login. Its password is random and changes with each start. */
export function addInternalUser(options: ServerOptions): ClusterAccess {
  const { tls, sasl, authorizer } = options.security ?? {};
  // The issuer of the certificate is unknown. Verification is skipped only while all addresses are loopback
  // ports of this process. The brokers' certificate also serves as the client certificate.
  const isLoopback = ['127.0.0.1', 'localhost', undefined].includes(options.advertisedHost);
  const clientTls = tls && {
    tls: { ca: tls.cert, cert: tls.cert, key: tls.key, anyName: true, insecure: isLoopback },
  };
  if (sasl === undefined) return { options, security: { ...clientTls } };
  const password = randomBytes(24).toString('base64url');
  const mechanism = sasl.mechanisms.find((name) => name !== 'OAUTHBEARER') ?? 'SCRAM-SHA-256';
  const isEnabled = sasl.mechanisms.includes(mechanism);
  const security = {
    ...options.security,
    sasl: {
      ...sasl,
      mechanisms: isEnabled ? sasl.mechanisms : [...sasl.mechanisms, mechanism],
      // A mechanism that is enabled only for this user must not accept the passwords of others.
      users: [...(isEnabled ? sasl.users : []), { name: username, password }],
    },
    ...(authorizer && {
      authorizer: { ...authorizer, superUsers: [...authorizer.superUsers, `User:${username}`] },
    }),
  };
  return {
    options: { ...options, security },
    security: { ...clientTls, sasl: { mechanism, username, password } },
  };
}
