/** Broker configs for authorization, TLS and delegation tokens. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const security: readonly ConfigDefinition[] = [
  config(
    'authorizer.class.name',
    'STRING',
    '',
    'Class that authorizes requests. Empty: all requests are allowed.',
    { implemented: true },
  ),
  config(
    'config.providers',
    'LIST',
    '',
    'Names of the providers that read values, such as passwords, from external sources.',
    { dynamic: 'cluster-wide' },
  ),
  config(
    'delegation.token.expiry.check.interval.ms',
    'LONG',
    '3600000',
    'Interval between checks for expired delegation tokens.',
  ),
  config(
    'delegation.token.expiry.time.ms',
    'LONG',
    '86400000',
    'How long a delegation token is valid until it must be renewed.',
  ),
  config(
    'delegation.token.max.lifetime.ms',
    'LONG',
    '604800000',
    'Time after which a delegation token can no longer be renewed.',
  ),
  config(
    'delegation.token.secret.key',
    'PASSWORD',
    null,
    'Secret that signs delegation tokens. If it is not set, delegation tokens are disabled.',
  ),
  config(
    'principal.builder.class',
    'CLASS',
    'org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder',
    "Class that derives a user's name from a connection.",
    { dynamic: 'per-broker' },
  ),
  config(
    'security.inter.broker.protocol',
    'STRING',
    'PLAINTEXT',
    'Security protocol for communication between brokers.',
  ),
  config('security.providers', 'STRING', null, 'Classes that provide security algorithms to Java.'),
  config(
    'ssl.allow.dn.changes',
    'BOOLEAN',
    'false',
    'Allow a new certificate to have a different distinguished name.',
  ),
  config(
    'ssl.allow.san.changes',
    'BOOLEAN',
    'false',
    'Allow a new certificate to have different subject alternative names.',
  ),
  config('ssl.cipher.suites', 'LIST', '', 'Cipher suites that may be used. Empty: the Java defaults.', {
    dynamic: 'per-broker',
  }),
  config(
    'ssl.client.auth',
    'STRING',
    'none',
    'Whether clients must present a certificate: "required", "requested" or "none".',
    { dynamic: 'per-broker', values: ['required', 'requested', 'none'] },
  ),
  config('ssl.enabled.protocols', 'LIST', 'TLSv1.2,TLSv1.3', 'TLS versions that may be used.', {
    dynamic: 'per-broker',
  }),
  config(
    'ssl.endpoint.identification.algorithm',
    'STRING',
    'https',
    "How a server's certificate is compared with its host name. Empty: no host name verification.",
    { dynamic: 'per-broker' },
  ),
  config('ssl.engine.factory.class', 'CLASS', null, 'Class that creates TLS engines.', {
    dynamic: 'per-broker',
  }),
  config('ssl.key.password', 'PASSWORD', null, 'Password of the private key.', { dynamic: 'per-broker' }),
  config('ssl.keymanager.algorithm', 'STRING', 'SunX509', "Java's algorithm for key managers.", {
    dynamic: 'per-broker',
  }),
  config('ssl.keystore.certificate.chain', 'PASSWORD', null, 'Certificates of the server, in PEM format.', {
    dynamic: 'per-broker',
  }),
  config('ssl.keystore.key', 'PASSWORD', null, 'Private key of the server, in PEM format.', {
    dynamic: 'per-broker',
  }),
  config('ssl.keystore.location', 'STRING', null, "File with the server's key and certificate.", {
    dynamic: 'per-broker',
  }),
  config('ssl.keystore.password', 'PASSWORD', null, 'Password of the key store file.', {
    dynamic: 'per-broker',
  }),
  config('ssl.keystore.type', 'STRING', 'JKS', 'Format of the key store: JKS, PKCS12 or PEM.', {
    dynamic: 'per-broker',
  }),
  config(
    'ssl.principal.mapping.rules',
    'STRING',
    'DEFAULT',
    "Rules that shorten the name in a client's certificate to a user name.",
  ),
  config('ssl.protocol', 'STRING', 'TLSv1.3', 'TLS version used to create the SSL context.', {
    dynamic: 'per-broker',
  }),
  config('ssl.provider', 'STRING', null, "Java's security provider for TLS.", { dynamic: 'per-broker' }),
  config('ssl.secure.random.implementation', 'STRING', null, "Java's random number generator for TLS.", {
    dynamic: 'per-broker',
  }),
  config('ssl.trustmanager.algorithm', 'STRING', 'PKIX', "Java's algorithm for trust managers.", {
    dynamic: 'per-broker',
  }),
  config('ssl.truststore.certificates', 'PASSWORD', null, 'Certificates that are trusted, in PEM format.', {
    dynamic: 'per-broker',
  }),
  config('ssl.truststore.location', 'STRING', null, 'File with the certificates that are trusted.', {
    dynamic: 'per-broker',
  }),
  config('ssl.truststore.password', 'PASSWORD', null, 'Password of the trust store file.', {
    dynamic: 'per-broker',
  }),
  config('ssl.truststore.type', 'STRING', 'JKS', 'Format of the trust store: JKS, PKCS12 or PEM.', {
    dynamic: 'per-broker',
  }),
];
