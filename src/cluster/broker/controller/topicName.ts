/**
 * Kafka's rules for topic names (`Topic.validate` and `Topic.hasCollision`), with Eddy's own error messages.
 */

const legalCharacters = /^[a-zA-Z0-9._-]+$/;
const maxLength = 249;

/** @returns the reason why Kafka would reject the name, or undefined if it is legal */
export function validateTopicName(name: string): string | undefined {
  if (name === '') return 'Topic name is illegal: it is empty.';
  if (name === '.' || name === '..') return `Topic name is illegal: '${name}' is reserved.`;
  if (name.length > maxLength) {
    return `Topic name is illegal: it has ${name.length} characters, the limit is ${maxLength}.`;
  }
  if (!legalCharacters.test(name)) {
    return `Topic name '${name}' is illegal: only letters, digits, '.', '_' and '-' are allowed.`;
  }
  return undefined;
}

/**
 * Returns a key that is equal for topic names that differ only in '.' and '_'. Such topics would have the
 * same metric names, so Kafka rejects the second topic.
 */
export function collisionKey(name: string): string {
  return name.replaceAll('.', '_');
}
