/**
 * Chooses how to prompt for a secret. A stored secret can be kept, changed or, if it is optional, removed.
 */
import type { SecretChanges, SecretField } from './savedCluster.ts';

export type SecretPrompt =
  | { readonly kind: 'text'; readonly value: string; readonly mayBeEmpty: boolean }
  /** A secret is stored, so the user chooses what to do with it. */
  | { readonly kind: 'choice' };

/**
 * @param isRequired true if the login needs the secret
 * @param isStored true if the secret was stored before this edit
 */
export function chooseSecretPrompt(
  changes: SecretChanges,
  field: SecretField,
  isStored: boolean,
  isRequired: boolean,
): SecretPrompt {
  const enteredText = changes[field];
  return isStored && typeof enteredText !== 'string'
    ? { kind: 'choice' }
    : { kind: 'text', value: enteredText ?? '', mayBeEmpty: !isRequired };
}

/** An empty text removes the secret. */
export function withSecret(changes: SecretChanges, field: SecretField, text: string): SecretChanges {
  return { ...changes, [field]: text === '' ? null : text };
}

/**
 * Trims tokens and AWS keys, which never contain spaces. Passwords are not trimmed, because a space may be
 * part of the password.
 */
export function normalizeSecret(field: SecretField, text: string): string {
  return /password|passphrase|clientSecret/i.test(field) ? text : text.trim();
}
