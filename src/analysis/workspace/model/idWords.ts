/** Compares the name of a service with a group ID or client ID. */

const genericWords: ReadonlySet<string> = new Set(['', 'service', 'svc', 'app']);

/**
 * Omits the words that do not distinguish services, so that `payment-service` matches the group `payment`.
 */
export function splitIdWords(name: string): readonly string[] {
  const words = name.toLowerCase().split(/[^\p{L}\d]+/u);
  return words.filter((word) => !genericWords.has(word));
}

export function containsServiceWords(idWords: readonly string[], serviceWords: readonly string[]): boolean {
  return serviceWords.length > 0 && serviceWords.every((word) => idWords.includes(word));
}
