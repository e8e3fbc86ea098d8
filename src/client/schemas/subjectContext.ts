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

/**
 * Returns true if a response is about another context than the request. If neither the subject nor the URL
 * names a context, Confluent's registry also searches the other contexts.
 */
export function isFromOtherContext(responseSubject: string, subject: string, registryUrl: string): boolean {
  if (contextPrefix(subject) !== '' || /\/contexts\/[^/]+\/*$/.test(registryUrl)) return false;
  return !['', ':.:'].includes(contextPrefix(responseSubject));
}
