/**
 * How a secret is asked for: what is stored can be kept, changed, and given up where it need not be. Pure.
 */
import type { SecretChanges, SecretField } from './savedCluster.ts';

export type SecretPrompt =
  | { readonly kind: 'text'; readonly value: string; readonly mayBeEmpty: boolean }
  /** Something is stored: which of these is to happen with it? */
  | { readonly kind: 'choice'; readonly mayForget: boolean };

/**
 * @param isRequired nobody logs in without it
 * @param isStored from before these questions
 */
export function chooseSecretPrompt(
  changes: SecretChanges,
  field: SecretField,
  isStored: boolean,
  isRequired: boolean,
): SecretPrompt {
  const typed = changes[field];
  return isStored && typeof typed !== 'string'
    ? { kind: 'choice', mayForget: !isRequired }
    : { kind: 'text', value: typed ?? '', mayBeEmpty: !isRequired };
}

/** An empty text says that there is no such secret. */
export function withSecret(changes: SecretChanges, field: SecretField, text: string): SecretChanges {
  return { ...changes, [field]: text === '' ? null : text };
}

/** Trims tokens and AWS keys, which never contain spaces. In a password, every character counts. */
export function normalizeSecret(field: SecretField, text: string): string {
  return /password|passphrase|clientSecret/.test(field) ? text : text.trim();
}
