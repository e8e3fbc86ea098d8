/**
 * Implements Kafka's rules for topic names (`org.apache.kafka.common.internals.Topic`): validity, and
 * collisions in metrics. The naming convention is checked elsewhere.
 */
import { type Sentence, sentence } from './sentence.ts';

const maxNameLength = 249;
const illegalCharacter = /[^a-zA-Z0-9._-]/u;

export interface TopicNameError {
  readonly reason: Sentence;
  /** The offsets of the invalid part of the name. */
  readonly start: number;
  readonly end: number;
}

/** Returns the reason why Kafka rejects the name, or undefined if it is valid. */
export function validateTopicName(name: string): TopicNameError | undefined {
  if (name === '') {
    return { reason: sentence('The topic name cannot be empty.'), start: 0, end: 0 };
  }
  if (name === '.' || name === '..') {
    return { reason: sentence('"{0}" is not a valid topic name.', name), start: 0, end: name.length };
  }
  if (name.length > maxNameLength) {
    const reason = sentence(
      'Topic names can have at most {0} characters, but this one has {1}.',
      String(maxNameLength),
      String(name.length),
    );
    return { reason, start: maxNameLength, end: name.length };
  }
  const placeholder = findPlaceholder(name);
  if (placeholder !== undefined) {
    return { reason: sentence('Replace the text in angle brackets.'), ...placeholder };
  }
  const match = illegalCharacter.exec(name);
  if (match !== null) {
    const reason = sentence(
      'Topic names cannot contain "{0}". Use only ASCII letters, digits, ".", "_", and "-".',
      match[0],
    );
    return { reason, start: match.index, end: match.index + match[0].length };
  }
  return undefined;
}

/** Returns the span of the first placeholder, such as `<service>`, so that the editor can select it. */
export function findPlaceholder(name: string): Pick<TopicNameError, 'start' | 'end'> | undefined {
  const match = /<[^<>]+>/.exec(name);
  return match === null ? undefined : { start: match.index, end: match.index + match[0].length };
}

/**
 * Returns the first other name that collides with this one. For example, `a.b` and `a_b` have the same metric
 * names.
 */
export function findCollidingName(name: string, others: readonly string[]): string | undefined {
  if (others.length === 0) return undefined;
  const key = toMetricName(name);
  return others.find((other) => other !== name && toMetricName(other) === key);
}

/**
 * Converts any text to a valid name by replacing each run of invalid characters with "-". Returns '' if
 * nothing remains.
 */
export function toValidName(text: string): string {
  const name = text
    .replace(/[^a-zA-Z0-9._-]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, maxNameLength);
  return name === '.' || name === '..' ? '' : name;
}

/** Returns the name as it appears in metrics. Two names collide if their results are equal. */
export function toMetricName(name: string): string {
  return name.replaceAll('.', '_');
}
