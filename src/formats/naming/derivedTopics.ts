/** Recognizes retry, dead-letter and Kafka Streams topics by their names, and finds their owners. */

export interface DerivedTopic {
  readonly kind: 'retry' | 'deadLetter' | 'streams';
  /** The original topic. For `streams`, the ID of the application's group. */
  readonly owner: string;
}

const deadLetterWords = 'dlt|dlq|dead[._-]?letters?(?:[._-]?(?:queue|topic))?';
/** The number is an attempt or a delay, as in `-retry-0`, `-retry-2000` and `.retry.5m`. */
const failureSuffix = new RegExp(
  `[._-](?:(${deadLetterWords})|retry(?:[._-]?\\d+(?:ms|[smh])?){0,2}|retries)$`,
  'i',
);
const failurePrefix = new RegExp(`^(?:(${deadLetterWords})|retry)[._-]`, 'i');
const deadLetterName = new RegExp(`(?:^|[._-])(?:${deadLetterWords})(?:$|[._-])`, 'i');
const streamsSuffix = /-(?:changelog|repartition|subscription-(?:registration|response)(?:-\d+)?-topic)$/i;
const quixTopic = /^(?:changelog|repartition)__(.+?)--/;
/** The topics of Kafka, the schema registry, Confluent's tools and Faust's leader election. */
const hiddenTopic = /^__|^_schemas$|^_confluent|-__assignor-__leader$/;

export function isHiddenTopic(name: string): boolean {
  return hiddenTopic.test(name);
}

/** Returns false for a topic that trees and pickers treat as internal. Kafka flags only its own topics. */
export function isUserTopic(topic: { readonly name: string; readonly internal: boolean }): boolean {
  return !topic.internal && !isHiddenTopic(topic.name);
}

/** Returns true for the name of a changelog or repartition topic, whichever application owns it. */
export function isStreamsTopic(name: string): boolean {
  return streamsSuffix.test(name) || quixTopic.test(name);
}

export function isDeadLetterName(name: string): boolean {
  return deadLetterName.test(name);
}

export function isRetryName(name: string): boolean {
  const match = failureSuffix.exec(name) ?? failurePrefix.exec(name);
  return match !== null && match[1] === undefined;
}

export function isFailureName(name: string): boolean {
  return isDeadLetterName(name) || isRetryName(name);
}

/** Spring appends the same suffix to a retry or dead-letter topic and to the group that reads it. */
export function removeFailureSuffix(name: string): string {
  return name.replace(failureSuffix, '');
}

/** Returns the derived topics by name. A topic whose owner is unknown is not included. */
export function findDerivedTopics(
  topics: ReadonlySet<string>,
  groupIds: ReadonlySet<string>,
): Map<string, DerivedTopic> {
  const derived = new Map<string, DerivedTopic>();
  // An owner has a shorter name, so it is resolved before its derived topics.
  for (const name of [...topics].sort((a, b) => a.length - b.length)) {
    const topic = findStreamsOwner(name, groupIds) ?? findFailureOwner(name, topics, groupIds);
    if (topic === undefined) continue;
    const parent = topic.kind === 'streams' ? undefined : derived.get(topic.owner);
    if (parent?.kind !== 'streams')
      derived.set(name, { kind: topic.kind, owner: parent?.owner ?? topic.owner });
  }
  return derived;
}

function findStreamsOwner(name: string, groupIds: ReadonlySet<string>): DerivedTopic | undefined {
  const quixGroup = quixTopic.exec(name)?.[1];
  if (quixGroup !== undefined && groupIds.has(quixGroup)) return { kind: 'streams', owner: quixGroup };
  if (!streamsSuffix.test(name)) return undefined;
  // The name of a store or operator is between the application ID and the suffix.
  const owner = listPrefixes(name.replace(streamsSuffix, '')).find((prefix) => groupIds.has(prefix));
  return owner === undefined ? undefined : { kind: 'streams', owner };
}

function findFailureOwner(
  name: string,
  topics: ReadonlySet<string>,
  groupIds: ReadonlySet<string>,
): DerivedTopic | undefined {
  const findBeforeGroup = (text: string) =>
    listPrefixes(text).find((prefix) => topics.has(prefix) && groupIds.has(text.slice(prefix.length + 1)));
  const match = failureSuffix.exec(name) ?? failurePrefix.exec(name);
  if (match === null) {
    // Spring Cloud Stream's default is `error.<topic>.<group>`.
    const owner = name.startsWith('error.') ? findBeforeGroup(name.slice('error.'.length)) : undefined;
    return owner === undefined ? undefined : { kind: 'deadLetter', owner };
  }
  const rest = name.slice(0, match.index) + name.slice(match.index + match[0].length);
  const owner = topics.has(rest) ? rest : findBeforeGroup(rest);
  if (owner === undefined) return undefined;
  return { kind: match[1] === undefined ? 'retry' : 'deadLetter', owner };
}

/** Returns the parts before each separator, longest first. */
function listPrefixes(name: string): readonly string[] {
  return [...name.matchAll(/[._-]/g)].map(({ index }) => name.slice(0, index)).reverse();
}
