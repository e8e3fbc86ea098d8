/**
 * Kafka's own rule for topic names (`org.apache.kafka.common.internals.Topic`) and the rule by which two
 * names collide in metrics. Nothing of the convention belongs here.
 */
import { type Sentence, sentence } from './sentence.ts';

const maxNameLength = 249;
const illegalCharacter = /[^a-zA-Z0-9._-]/u;

export interface TopicNameError {
  readonly reason: Sentence;
  /** The offending part of the name, as offsets. */
  readonly start: number;
  readonly end: number;
}

/** Why Kafka refuses the name, undefined when it does not. */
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

/**
 * The first part that a suggestion leaves to the person, such as `<service>`: to be selected, and typed over.
 */
export function findPlaceholder(name: string): Pick<TopicNameError, 'start' | 'end'> | undefined {
  const match = /<[^<>]+>/.exec(name);
  return match === null ? undefined : { start: match.index, end: match.index + match[0].length };
}

/**
 * The first of the other names that Kafka takes for the same as this one: `a.b` and `a_b` share their
 * metrics.
 */
export function findCollidingName(name: string, others: readonly string[]): string | undefined {
  if (others.length === 0) return undefined;
  const key = toMetricName(name);
  return others.find((other) => other !== name && toMetricName(other) === key);
}

/** A legal name made from any text, '' when nothing of it can stay: runs of other characters become "-". */
export function toValidName(text: string): string {
  const name = text
    .replace(/[^a-zA-Z0-9._-]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, maxNameLength);
  return name === '.' || name === '..' ? '' : name;
}

/** The name as metrics have it: those of two names that come to the same are one. */
export function toMetricName(name: string): string {
  return name.replaceAll('.', '_');
}
