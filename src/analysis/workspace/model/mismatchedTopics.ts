/**
 * Finds a publisher and a listener that were probably meant to use the same topic, but use two similar names.
 * A false pair is worse than a missing one, so only the differences that keep the meaning of a name count.
 */

import { mayBeOnlyUse } from '../../../formats/naming/nameHint.ts';
import { NameIndex } from '../../../formats/naming/nameIndex.ts';
import { differByTypo, normalizeSpelling } from '../../../formats/naming/typos.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import { isImperative, isResult } from '../../../formats/naming/verbs.ts';
import { joinWords } from '../../../formats/naming/words.ts';
import { buildTopicMap, type MappedTopic, type ServiceLocation, serviceNamesIn } from './topicMap.ts';

/** The maximum number of similar names that one topic is compared with. */
const maxCandidates = 20;
/** In shorter words, a final "s" often makes another word, as in `new` and `news`. */
const minSingularLength = 4;
/**
 * The actions that an outcome implies: `delivery.failed` means `delivery.create.failed`. Any other action
 * makes a different event, as in `payment.refund.failed`.
 */
const impliedActions = new Set(['create', 'creation', 'process', 'processing']);

/**
 * Pairs the topics that have only publishers with similar topics that have only listeners. Returns the first
 * use of the other topic, by topic name. The result is empty if a publisher or listener has an unknown topic,
 * because it may be the missing side of any pair. A partly known topic excludes only the names that fit it.
 */
export function findMismatchedTopics<Location extends ServiceLocation>(
  locations: readonly Location[],
): ReadonlyMap<string, Location> {
  const counterparts = new Map<string, Location>();
  const unresolved = locations.filter(({ name }) => name === '');
  const hints = unresolved.flatMap(({ nameHint }) => nameHint ?? []);
  if (hints.length < unresolved.length) return counterparts;
  const mayHaveUnknownUse = (name: string): boolean => hints.some((hint) => mayBeOnlyUse(hint, name));
  const topics = buildTopicMap(locations).filter(
    ({ name, unknown }) =>
      unknown.length === 0 && !mayHaveUnknownUse(name) && validateTopicName(name) === undefined,
  );
  const unread = topics.filter(({ writes, reads }) => writes.length > 0 && reads.length === 0);
  const unwritten = topics.filter(({ writes, reads }) => writes.length === 0 && reads.length > 0);
  if (unread.length === 0 || unwritten.length === 0) return counterparts;
  // Spellings are matched first, because they are the stronger evidence.
  for (const findMatches of [indexBySpelling(unread), indexByMeaning(unread)]) {
    for (const topic of unwritten) {
      if (counterparts.has(topic.name)) continue;
      const publisher = findMatches(topic).find(({ name }) => !counterparts.has(name))?.writes[0];
      const [listener] = topic.reads;
      if (publisher === undefined || listener === undefined) continue;
      counterparts.set(listener.name, publisher).set(publisher.name, listener);
    }
  }
  return counterparts;
}

/** Returns a search for the topics that differ by a typo, or only in separators and case. */
function indexBySpelling<Topic extends MappedTopic>(topics: readonly Topic[]) {
  const index = new NameIndex();
  for (const { name } of topics) index.add(name);
  const byName = new Map(topics.map((topic) => [topic.name, topic]));
  return ({ name }: Topic): readonly Topic[] =>
    index
      .findRelated(name)
      .slice(0, maxCandidates)
      .filter((other) => normalizeSpelling(other) === normalizeSpelling(name) || differByTypo(name, other))
      .flatMap((other) => byName.get(other) ?? []);
}

/**
 * Returns a search for the published topics that have the same meaning as a topic with listeners. It skips
 * the topics that a listening service publishes to, because they are the output for that input.
 */
function indexByMeaning<Topic extends MappedTopic<ServiceLocation>>(topics: readonly Topic[]) {
  const byMeaning = Map.groupBy(topics, (topic) => toMeaningKey(topic.name));
  return ({ name, reads }: Topic): readonly Topic[] => {
    const listeningServices = new Set(serviceNamesIn(reads));
    return (byMeaning.get(toMeaningKey(name)) ?? [])
      .slice(0, maxCandidates)
      .filter(({ writes }) => !writes.some(({ service }) => listeningServices.has(service)));
  };
}

/** Returns the words of a name in the singular, without the words that add no meaning. */
function toMeaningKey(name: string): string {
  const words = joinWords(name, ' ')
    .split(' ')
    .map(toSingular)
    .filter((word) => word !== 'topic');
  // `order.event.created` means `order.created`, but `order-events` may be derived from `orders`.
  const hasOutcome = words.some(isResult);
  const isRedundant = (word: string, next = '') =>
    (word === 'event' && hasOutcome) || (impliedActions.has(word) && isResult(next));
  return words.filter((word, index) => !isRedundant(word, words[index + 1])).join(' ');
}

/** Leaves words such as `updates` unchanged, because `update` is a command. */
function toSingular(word: string): string {
  const singular = word.replace(/ies$/, 'y').replace(/(?<=[a-rt-z])s$/, '');
  return singular.length < minSingularLength || isImperative(singular) ? word : singular;
}
