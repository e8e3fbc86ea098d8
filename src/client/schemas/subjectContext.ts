/**
 * Confluent's schema contexts. A subject such as `:.eu:orders-value` belongs to the context `.eu`. Each
 * context assigns its own schema IDs, so the same ID can identify different schemas in one registry.
 */

/** Returns a prefix such as `:.eu:`, or an empty string if the subject names no context. */
export function contextPrefix(subject = ''): string {
  return /^:\.[^:]*:/.exec(subject)?.[0] ?? '';
}

/** Returns the subject of a reference. A reference that names no context is in the context of its parent. */
export function inheritContext(subject: string, parentSubject: string | undefined): string {
  return contextPrefix(subject) === '' ? contextPrefix(parentSubject) + subject : subject;
}
