/**
 * The map of a folder's topics: which files write to each, which read it, and which merely name it. It finds no names, and reads
 * no files.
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

/** What a file does with a topic, whose name may be written elsewhere; '' where only the running program knows it. */
export interface UsedTopic extends Omit<WrittenName, 'mention'> {
  /** Undefined where nobody can tell. */
  readonly role: 'writes' | 'reads' | undefined;
}

/** What a file has to do with a topic: configuration, scripts and tests only name it. */
export interface TopicPlace extends Omit<UsedTopic, 'role'> {
  readonly act: 'writes' | 'reads' | 'named';
}

export interface MappedTopic<Place extends TopicPlace = TopicPlace> {
  readonly name: string;
  readonly writes: readonly Place[];
  readonly reads: readonly Place[];
  readonly named: readonly Place[];
}

/** A topic and the services that use it. */
export interface ServiceTopic {
  readonly name: string;
  readonly writers: readonly string[];
  readonly readers: readonly string[];
}

/** The places of a folder's topics; where a file writes to a topic or reads it, that it also names it is no news. */
export function topicPlaces(
  names: readonly WrittenName[],
  uses: readonly UsedTopic[],
): readonly TopicPlace[] {
  const acts = uses.flatMap(({ role, ...use }) =>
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

/** The topics in the order of their names. */
export function topicMap<Place extends TopicPlace>(places: readonly Place[]): readonly MappedTopic<Place>[] {
  const byName = new Map<string, { writes: Place[]; reads: Place[]; named: Place[] }>();
  for (const place of places) {
    const topic = byName.get(place.name) ?? { writes: [], reads: [], named: [] };
    byName.set(place.name, topic);
    topic[place.act].push(place);
  }
  return [...byName].map(([name, topic]) => ({ name, ...topic })).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Who uses each topic, without the names that no topic of Kafka can have. */
export function serviceTopics(
  places: readonly (TopicPlace & { readonly service: string })[],
): readonly ServiceTopic[] {
  return topicMap(places)
    .filter(({ name }) => illegality(name) === undefined)
    .map(({ name, writes, reads }) => ({ name, writers: servicesOf(writes), readers: servicesOf(reads) }));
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
