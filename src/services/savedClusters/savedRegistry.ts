/** The stored settings of a saved cluster's schema registry, and the parser for its URL. */
import { unescape as unescapeUrl } from 'node:querystring';
import type { SavedAccess, SecretChanges, SecretField } from './savedCluster.ts';

/** Stored unencrypted, so it must not contain secrets. */
export interface SavedRegistry extends SavedAccess {
  readonly url: string;
  readonly auth?: 'basic' | 'bearer' | undefined;
  /** Confluent Cloud requires these in addition to a token. */
  readonly logicalCluster?: string;
  readonly identityPool?: string;
  /** Apicurio 2 writes 8-byte schema IDs. */
  readonly idBytes?: 8 | undefined;
  /** The Apicurio ID in a message's prefix. By default, it is the global ID only if it has 8 bytes. */
  readonly idKind?: 'contentId' | 'globalId' | undefined;
}

/** These are stored with the cluster's secrets under a prefix, such as `registry.password`. */
export const registrySecretFields = [
  'password',
  'token',
  'clientSecret',
  'key',
  'passphrase',
  'trustStorePassword',
  'keyStorePassword',
] as const;
export type RegistrySecrets = {
  readonly [Field in (typeof registrySecretFields)[number] as `registry.${Field}`]?: string;
};

type Secrets<Value> = { readonly [Field in SecretField]?: Value };

/** Returns the registry's secrets without their `registry.` prefix. */
export function pickRegistrySecrets<Value>(all: Secrets<Value>): Secrets<Value> {
  const entries = registrySecretFields.map((field) => [field, all[`registry.${field}`]]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

export function asRegistrySecrets(changes: SecretChanges): SecretChanges {
  return Object.fromEntries(Object.entries(changes).map(([field, value]) => [`registry.${field}`, value]));
}

export interface RegistryAddress {
  /** The URL without credentials or a trailing slash. */
  readonly url: string;
  readonly login?: { readonly username: string; readonly password: string };
}

/** Splits `user:password@` from the URL. Returns undefined unless the text is an HTTP or HTTPS URL. */
export function parseRegistryUrl(text: string): RegistryAddress | undefined {
  if (!/^\s*https?:\/\//i.test(text) || !URL.canParse(text)) return undefined;
  const { origin, pathname, search, hash, username, password } = new URL(text);
  // Rejects a URL whose password contains a slash. Such a password is parsed as part of the path, and would
  // be stored unencrypted.
  if (`${pathname}${search}${hash}`.includes('@')) return undefined;
  const url = origin + pathname.replace(/\/+$/, '');
  return username === ''
    ? { url }
    : { url, login: { username: unescapeUrl(username), password: unescapeUrl(password) } };
}

export function isApicurio(url: string): boolean {
  return url.includes('/apis/ccompat/');
}
