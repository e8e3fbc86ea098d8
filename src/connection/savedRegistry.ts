/**
 * The schema registry of a cluster that the user has added: what is kept of it in the open, and how its URL
 * is read. Pure.
 */
import { unescape as unescapeUrl } from 'node:querystring';
import type { SavedAccess, SecretChanges, SecretField } from './savedCluster.ts';

/** Kept in the open: nothing here may be secret. */
export interface SavedRegistry extends SavedAccess {
  readonly url: string;
  readonly auth?: 'basic' | 'bearer' | undefined;
  /** What Confluent Cloud requires beside a token. */
  readonly logicalCluster?: string;
  readonly identityPool?: string;
  /** Apicurio 2 writes ids of 8 bytes. */
  readonly idBytes?: 8 | undefined;
}

/** They are stored among the cluster's secrets, as `registry.password` and so on. */
export const registrySecretFields = ['password', 'token', 'clientSecret', 'key', 'passphrase'] as const;
export type RegistrySecrets = {
  readonly [Field in (typeof registrySecretFields)[number] as `registry.${Field}`]?: string;
};

type Secrets<Value> = { readonly [Field in SecretField]?: Value };

/** The registry's secrets among the cluster's, by their plain names. */
export function pickRegistrySecrets<Value>(all: Secrets<Value>): Secrets<Value> {
  const entries = registrySecretFields.map((field) => [field, all[`registry.${field}`]]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

export function asRegistrySecrets(changes: SecretChanges): SecretChanges {
  return Object.fromEntries(Object.entries(changes).map(([field, value]) => [`registry.${field}`, value]));
}

export interface RegistryAddress {
  /** Without credentials and without a slash at its end. */
  readonly url: string;
  readonly login?: { readonly username: string; readonly password: string };
}

/** `user:password@` is taken out of the URL. Undefined when the text is no URL of HTTP or HTTPS. */
export function parseRegistryUrl(text: string): RegistryAddress | undefined {
  if (!/^\s*https?:\/\//i.test(text) || !URL.canParse(text)) return undefined;
  const { origin, pathname, search, hash, username, password } = new URL(text);
  // A password with a slash in it would otherwise be kept as a path.
  if (`${pathname}${search}${hash}`.includes('@')) return undefined;
  const url = origin + pathname.replace(/\/+$/, '');
  return username === ''
    ? { url }
    : { url, login: { username: unescapeUrl(username), password: unescapeUrl(password) } };
}
