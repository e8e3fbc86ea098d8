/**
 * Security of the embedded cluster: what its settings and keys make of it, for the cluster and for those who
 * connect. Eddy has a user of its own, who may do everything, so that its views go on working. Pure but for
 * the token that this user may need.
 */

import { signToken } from '../../client/auth/signToken.ts';
import type { ClusterSecurity, SaslOptions } from '../../client/model.ts';
import type { CertificatePair } from '../../connection/certificate.ts';
import type { ClientAccess } from '../../connection/clientSetup.ts';
import {
  type SecurityProtocol,
  securityProtocols,
  usesSasl,
  usesTls,
} from '../../connection/savedCluster.ts';
import type { ListenerSecurity, SaslMechanismName } from '../../server/control.ts';

export interface SecuritySettings {
  readonly protocol: SecurityProtocol;
  readonly clientCertificates: boolean;
  readonly mechanisms: readonly SaslMechanismName[];
  readonly users: readonly string[];
  readonly authorizer: boolean;
  readonly superUsers: readonly string[];
  readonly allowsWithoutAcl: boolean;
}

/** What is kept, by user. */
export interface SecurityKeys {
  readonly cluster: CertificatePair | undefined;
  readonly certificates: ReadonlyMap<string, CertificatePair>;
  readonly passwords: ReadonlyMap<string, string>;
}

export interface EmbeddedSecurity {
  readonly settings: SecuritySettings;
  readonly keys: SecurityKeys;
  /** What the cluster is started with. */
  readonly listener: ListenerSecurity;
  /** How Eddy's own user gets in. */
  readonly own: ClusterSecurity;
}

/** By the strength of their proof. */
export const mechanismsByStrength = ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN', 'OAUTHBEARER'] as const;
export const internalUser = 'eddy';
const internalTokenLifetimeMs = 10 * 365 * 24 * 60 * 60_000;

/** Settings made safe: a settings file may hold anything. */
export function sanitizeSecuritySettings(
  raw: { readonly [Name in keyof SecuritySettings]?: unknown },
): SecuritySettings {
  const chosen = mechanismsByStrength.filter((candidate) => toStringList(raw.mechanisms).includes(candidate));
  return {
    protocol: securityProtocols.find((candidate) => candidate === raw.protocol) ?? 'PLAINTEXT',
    clientCertificates: raw.clientCertificates === true,
    mechanisms: chosen.length === 0 ? ['SCRAM-SHA-512'] : chosen,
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

/** Whether clients show a certificate, by which they are known. */
export function requiresClientCertificates(settings: SecuritySettings): boolean {
  return usesTls(settings) && settings.clientCertificates;
}

/** Everybody on this machine is served, in plain text. */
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
  const { mechanisms: chosen, superUsers, allowsWithoutAcl } = settings;
  const users = [...keys.passwords].map(([name, password]) => ({ name, password }));
  const clientCa = [...keys.certificates.values()].map(({ cert }) => cert).join('');
  const tls = keys.cluster && { ...keys.cluster, ...(clientCa !== '' && { clientCa }) };
  const principal = (name: string): string =>
    name.startsWith('User:') ? name : `User:${usesSasl(settings) ? '' : 'CN='}${name}`;
  return {
    settings,
    keys,
    listener: {
      ...(tls && { tls }),
      ...(usesSasl(settings) && { sasl: { mechanisms: chosen, users, maxReauthMs: 0 } }),
      // Without a login or a certificate everybody is the same user, and so is Eddy.
      ...(settings.authorizer &&
        hasUsers(settings) && {
          authorizer: { superUsers: [internalUser, ...superUsers].map(principal), allowsWithoutAcl },
        }),
    },
    own: {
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

/** Who logs in how. */
export interface ChosenLogin {
  readonly user: string;
  readonly mechanism: SaslMechanismName;
}

/** How an application gets in. @param files of the cluster's certificate and the user's own */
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

/** Whether clients are known by name. */
export function hasUsers(settings: SecuritySettings): boolean {
  return usesSasl(settings) || requiresClientCertificates(settings);
}
