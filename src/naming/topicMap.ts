/**
 * The map of a folder's topics: which files write to each, which read it, and which merely name it. It finds
 * no names, and reads no files.
 */
import { illegality } from './legality.ts';

/** A name where it is written. */
export interface WrittenName {
  readonly name: string;
  /** Relative to the folder, with `/`. */
  readonly path: string;
  /** From 0 on. */
  readonly line: number;
  /** It stands in documentation, which is no part of the map. */
  readonly mention: boolean;
}

/**
 * What a file does with a topic, whose name may be written elsewhere; '' where only the running program knows
 * it.
 */
export interface UsedTopic extends Omit<WrittenName, 'mention'> {
  /** Undefined where nobody can tell. */
  readonly role: 'writes' | 'reads' | undefined;
  /** The use creates, describes or deletes the topic. */
  readonly isAdministrative?: true;
}

/** What a file has to do with a topic: configuration, scripts and tests only name it. */
export interface TopicPlace extends Omit<UsedTopic, 'role'> {
  /**
   * `unknown` is a use whose direction could not be determined. The same file also has a `named` place or a
   * direction.
   */
  readonly act: 'writes' | 'reads' | 'named' | 'unknown';
}

export interface ServicePlace extends TopicPlace {
  readonly service: string;
}

export interface MappedTopic<Place extends TopicPlace = TopicPlace> {
  readonly name: string;
  readonly writes: readonly Place[];
  readonly reads: readonly Place[];
  readonly named: readonly Place[];
  /** Uses of unknown direction, in services that are not known to publish to the topic or to read it. */
  readonly unknown: readonly Place[];
}

/** A topic and the services that use it. */
export interface ServiceTopic {
  /** Empty for the entry that stands for all unknown topics. */
  readonly name: string;
  readonly writers: readonly string[];
  readonly readers: readonly string[];
  /** The services that use the topic in an unknown direction. */
  readonly unknownDirection: readonly string[];
}

/**
 * The places of a folder's topics; where a file writes to a topic or reads it, that it also names it is no
 * news.
 */
export function topicPlaces(
  names: readonly WrittenName[],
  uses: readonly UsedTopic[],
): readonly TopicPlace[] {
  const acts = uses.flatMap(({ role, isAdministrative: _, ...use }) =>
    role === undefined || use.name === '' || isTest(use.path) ? [] : [{ ...use, act: role }],
  );
  const acting = new Set(acts.map(keyOf));
  const written = names.filter((one) => !one.mention && !acting.has(keyOf(one)));
  const known = new Set([...acting, ...written.map(keyOf)]);
  const others = [...written, ...uses.filter((use) => use.name !== '' && !known.has(keyOf(use)))];
  const named = others.map(({ name, path, line }) => ({ name, path, line, act: 'named' }) as const);
  const places = [...acts, ...named];
  return [...new Map(places.map((place) => [`${place.act} ${place.line} ${keyOf(place)}`, place])).values()];
}

/** Returns the topics in the order of their names, without the unknown topics. */
export function topicMap<Place extends ServicePlace>(
  places: readonly Place[],
): readonly MappedTopic<Place>[] {
  const byName = new Map<string, Place[]>();
  for (const place of places) {
    const same = byName.get(place.name) ?? [];
    same.push(place);
    if (place.name !== '') byName.set(place.name, same);
  }
  return [...byName]
    .map(([name, same]) => mappedTopic(name, same))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns the places that publish to or read a topic whose name could not be determined. */
export function unknownTopics<Place extends ServicePlace>(
  places: readonly Place[],
): MappedTopic<Place> | undefined {
  const unnamed = places.filter(({ name }) => name === '');
  return unnamed.length === 0 ? undefined : mappedTopic('', unnamed);
}

function mappedTopic<Place extends ServicePlace>(name: string, places: readonly Place[]): MappedTopic<Place> {
  const having = (act: TopicPlace['act']) => places.filter((place) => place.act === act);
  const [writes, reads] = [having('writes'), having('reads')];
  const directed = servicesOf([...writes, ...reads]);
  const unknown = having('unknown').filter(({ service }) => !directed.includes(service));
  return { name, writes, reads, named: having('named'), unknown };
}

/** Returns the services of each topic with a valid name. The entry for unknown topics is last. */
export function serviceTopics(places: readonly ServicePlace[]): readonly ServiceTopic[] {
  return topicMap(places)
    .filter(({ name }) => illegality(name) === undefined)
    .concat(unknownTopics(places) ?? [])
    .map(({ name, writes, reads, unknown }) => ({
      name,
      writers: servicesOf(writes),
      readers: servicesOf(reads),
      unknownDirection: servicesOf(unknown),
    }));
}

/** In the order of their names. */
export function servicesOf(places: readonly { readonly service: string }[]): readonly string[] {
  return [...new Set(places.map(({ service }) => service))].sort();
}

/** What tests do with a topic is no part of what the application does. */
export function isTest(path: string): boolean {
  return (
    /(?:^|\/)(?:tests?|__tests__|specs?|e2e|testing|testdata|fixtures|testFixtures|(?:android|integration|functional)-?tests?|[\w.]+\.\w*tests?)\//i.test(
      path,
    ) ||
    /(?:[._-](?:test|spec)s?\.\w+|(?:Tests?|IT|Spec)\.(?:java|kt|cs|php|scala)|(?:^|\/)test_[^/]*\.py|(?:^|\/)conftest\.py)$/.test(
      path,
    )
  );
}

export function isConfiguration(path: string): boolean {
  return /\.(?:ya?ml|properties|json|toml|ini|conf|cfg|xml|env)$/.test(path);
}

function keyOf({ path, name }: { readonly path: string; readonly name: string }): string {
  return `${path}\n${name}`;
}
