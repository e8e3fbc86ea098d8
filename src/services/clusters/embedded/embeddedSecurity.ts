/**
 * Derives the embedded cluster's listener security and client credentials from the settings and stored keys.
 * Eddy connects as an internal super user, so that ACLs never block its views. The functions are pure, except
 * for the signing of the internal user's token.
 */

import { signToken } from '../../../client/auth/signToken.ts';
import type { ClusterSecurity, SaslOptions } from '../../../client/model.ts';
import type { ListenerSecurity, SaslMechanismName } from '../../../cluster/server/control.ts';
import type { CertificatePair } from '../../savedClusters/certificate.ts';
import type { ClientAccess } from '../../savedClusters/clientSetup.ts';
import {
  type SecurityProtocol,
  securityProtocols,
  usesSasl,
  usesTls,
} from '../../savedClusters/savedCluster.ts';

export interface SecuritySettings {
  readonly protocol: SecurityProtocol;
  readonly clientCertificates: boolean;
  readonly mechanisms: readonly SaslMechanismName[];
  readonly users: readonly string[];
  readonly authorizer: boolean;
  readonly superUsers: readonly string[];
  readonly allowsWithoutAcl: boolean;
}

/** The stored secrets: the cluster's certificate, and the certificates and passwords by user name. */
export interface SecurityKeys {
  readonly cluster: CertificatePair | undefined;
  readonly certificates: ReadonlyMap<string, CertificatePair>;
  readonly passwords: ReadonlyMap<string, string>;
}

export interface EmbeddedSecurity {
  readonly settings: SecuritySettings;
  readonly keys: SecurityKeys;
  /** The security options for starting the cluster. */
  readonly listener: ListenerSecurity;
  /** The credentials of Eddy's internal user. */
  readonly internalClient: ClusterSecurity;
}

/** The supported SASL mechanisms, strongest first. */
export const mechanismsByStrength = ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN', 'OAUTHBEARER'] as const;
export const internalUser = 'eddy';
const internalTokenLifetimeMs = 10 * 365 * 24 * 60 * 60_000;

/** Replaces invalid settings with defaults, because a settings file can contain any value. */
export function sanitizeSecuritySettings(
  raw: { readonly [Name in keyof SecuritySettings]?: unknown },
): SecuritySettings {
  const enabledMechanisms = mechanismsByStrength.filter((candidate) =>
    toStringList(raw.mechanisms).includes(candidate),
  );
  return {
    protocol: securityProtocols.find((candidate) => candidate === raw.protocol) ?? 'PLAINTEXT',
    clientCertificates: raw.clientCertificates === true,
    mechanisms: enabledMechanisms.length === 0 ? ['SCRAM-SHA-512'] : enabledMechanisms,
    users: toStringList(raw.users).filter((name) => name !== internalUser),
    authorizer: raw.authorizer === true,
    superUsers: toStringList(raw.superUsers),
    allowsWithoutAcl: raw.allowsWithoutAcl === true,
  };
}

function toStringList(value: unknown): readonly string[] {
  const texts = Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [];
  return [...new Set(texts.map((text) => text.trim()).filter((text) => text !== ''))];
}

/** Returns true if clients must authenticate with a certificate. */
export function requiresClientCertificates(settings: SecuritySettings): boolean {
  return usesTls(settings) && settings.clientCertificates;
}

/** The default: every local client can connect in plain text. */
export const noSecurity: EmbeddedSecurity = createEmbeddedSecurity(
  sanitizeSecuritySettings({}),
  { cluster: undefined, certificates: new Map(), passwords: new Map() },
  0,
);

export function createEmbeddedSecurity(
  settings: SecuritySettings,
  keys: SecurityKeys,
  now: number,
): EmbeddedSecurity {
  const { mechanisms, superUsers, allowsWithoutAcl } = settings;
  const users = [...keys.passwords].map(([name, password]) => ({ name, password }));
  const clientCa = [...keys.certificates.values()].map(({ cert }) => cert).join('');
  const tls = keys.cluster && { ...keys.cluster, ...(clientCa !== '' && { clientCa }) };
  const toPrincipal = (name: string): string =>
    name.startsWith('User:') ? name : `User:${usesSasl(settings) ? '' : 'CN='}${name}`;
  return {
    settings,
    keys,
    listener: {
      ...(tls && { tls }),
      ...(usesSasl(settings) && { sasl: { mechanisms, users, maxReauthMs: 0 } }),
      // The authorizer needs authentication. Without it, Eddy and all clients would be the same anonymous
      // user.
      ...(settings.authorizer &&
        hasUsers(settings) && {
          authorizer: { superUsers: [internalUser, ...superUsers].map(toPrincipal), allowsWithoutAcl },
        }),
    },
    internalClient: {
      ...(keys.cluster && { tls: { ca: keys.cluster.cert, ...keys.certificates.get(internalUser) } }),
      ...(usesSasl(settings) && { sasl: createInternalLogin(settings, keys, now) }),
    },
  };
}

function createInternalLogin(
  { mechanisms: [mechanism] }: SecuritySettings,
  { passwords }: SecurityKeys,
  now: number,
): SaslOptions {
  if (mechanism !== undefined && mechanism !== 'OAUTHBEARER')
    return { mechanism, username: internalUser, password: passwords.get(internalUser) ?? '' };
  const token = signToken({
    issuedAt: now,
    expiresAt: now + internalTokenLifetimeMs,
    others: { sub: internalUser },
  });
  return { mechanism: 'OAUTHBEARER', token };
}

/** A user and the SASL mechanism to log in with. */
export interface ChosenLogin {
  readonly user: string;
  readonly mechanism: SaslMechanismName;
}

/**
 * Returns the connection settings for an application. `caFile` contains the cluster's certificate, and
 * `clientFile` contains the user's certificate.
 */
export function createClientAccess(
  { settings, keys }: EmbeddedSecurity,
  { user: username, mechanism }: ChosenLogin,
  { caFile, clientFile }: { readonly caFile: string; readonly clientFile: string },
): Omit<ClientAccess, 'bootstrapServers'> {
  const password = keys.passwords.get(username) ?? '';
  const login = mechanism === 'OAUTHBEARER' ? { mechanism, username } : { mechanism, username, password };
  return {
    ...(usesTls(settings) && {
      tls: { caFile, ...(requiresClientCertificates(settings) && { clientFile }) },
    }),
    ...(usesSasl(settings) && { login }),
  };
}

/** Returns true if clients authenticate, by SASL or certificate. */
export function hasUsers(settings: SecuritySettings): boolean {
  return usesSasl(settings) || requiresClientCertificates(settings);
}
