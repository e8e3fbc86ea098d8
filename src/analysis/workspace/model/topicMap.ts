/**
 * Builds the topic map of a folder. For each topic, the map lists the files that publish to it, read it, or
 * only contain its name. This module does not read files or search them for names.
 */

import { isTestPath } from '../../../base/files/projectPaths.ts';
import type { NameHint } from '../../../formats/naming/nameHint.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import type { UseIds } from './ids.ts';

/** An occurrence of a topic name in a file. */
export interface NameOccurrence {
  readonly name: string;
  /** The path relative to the folder, with `/` as separator. */
  readonly path: string;
  /** The zero-based line number. */
  readonly line: number;
  /** True if the name appears in documentation, which the map excludes. */
  readonly mention: boolean;
}

/**
 * A use of a topic in a file. The name may be defined elsewhere, and is '' if it is only known at run time.
 */
export interface UsedTopic extends Omit<NameOccurrence, 'mention'>, UseIds {
  /** Undefined if the direction could not be determined. */
  readonly role: 'writes' | 'reads' | undefined;
  /** The use creates, describes or deletes the topic. */
  readonly isAdministrative?: true;
  /** See `LocatedUse`. */
  readonly serviceFolder?: string;
  readonly isServiceInferred?: true;
  /** Set only if the topic is unknown. */
  readonly nameHint?: NameHint;
}

/** A location that refers to a topic. In configuration, scripts and tests, `act` is always `named`. */
export interface TopicLocation extends Omit<UsedTopic, 'role'> {
  /**
   * What the file does with the topic. `named` means that the file only contains the name. `unknown` means
   * that the file uses the topic, but it is unclear whether it publishes or reads. A file with an `unknown`
   * location also has a location with another `act`.
   */
  readonly act: 'writes' | 'reads' | 'named' | 'unknown';
}

export interface ServiceLocation extends TopicLocation {
  readonly service: string;
}

export interface MappedTopic<Location extends TopicLocation = TopicLocation> {
  readonly name: string;
  readonly writes: readonly Location[];
  readonly reads: readonly Location[];
  readonly named: readonly Location[];
  /**
   * The uses for which it is unclear whether they publish or read. They are omitted for services that are
   * already known to publish to the topic or to read it.
   */
  readonly unknown: readonly Location[];
}

/** A topic and the services that use it. */
export interface ServiceTopic {
  /** Empty for the entry that represents all unknown topics. */
  readonly name: string;
  readonly writers: readonly string[];
  readonly readers: readonly string[];
  /** The services that use the topic in an unknown direction. They may publish to it or read it. */
  readonly unknownDirection: readonly string[];
}

/**
 * Returns the locations of a folder's topics. A file that publishes to or reads a topic gets no additional
 * `named` location for that topic.
 */
export function topicLocations(
  names: readonly NameOccurrence[],
  uses: readonly UsedTopic[],
): readonly TopicLocation[] {
  const directedUses = uses.flatMap(({ role, isAdministrative: _, ...use }) =>
    role === undefined || use.name === '' || isTestPath(use.path) ? [] : [{ ...use, act: role }],
  );
  const directedKeys = new Set(directedUses.map(fileAndName));
  const occurrences = names.filter(
    (occurrence) => !occurrence.mention && !directedKeys.has(fileAndName(occurrence)),
  );
  const knownKeys = new Set([...directedKeys, ...occurrences.map(fileAndName)]);
  const undirectedUses = [
    ...occurrences,
    ...uses.filter((use) => use.name !== '' && !knownKeys.has(fileAndName(use))),
  ];
  const named = undirectedUses.map(({ name, path, line }) => ({ name, path, line, act: 'named' }) as const);
  const locations: readonly TopicLocation[] = [...directedUses, ...named];
  return [
    ...new Map(
      locations.map((location) => [
        `${location.act} ${location.line} ${location.serviceFolder} ${fileAndName(location)}`,
        location,
      ]),
    ).values(),
  ];
}

/** Returns the topics sorted by name, without the unknown topics. */
export function buildTopicMap<Location extends ServiceLocation>(
  locations: readonly Location[],
): readonly MappedTopic<Location>[] {
  const known = locations.filter(({ name }) => name !== '');
  const byName = Map.groupBy(known, ({ name }) => name);
  return [...byName]
    .map(([name, topicUses]) => createMappedTopic(name, topicUses))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns the locations that publish to or read a topic whose name could not be determined. */
export function unknownTopics<Location extends ServiceLocation>(
  locations: readonly Location[],
): MappedTopic<Location> | undefined {
  const unnamedLocations = locations.filter(({ name }) => name === '');
  return unnamedLocations.length === 0 ? undefined : createMappedTopic('', unnamedLocations);
}

function createMappedTopic<Location extends ServiceLocation>(
  name: string,
  locations: readonly Location[],
): MappedTopic<Location> {
  const withAct = (act: TopicLocation['act']) => locations.filter((location) => location.act === act);
  const [writes, reads] = [withAct('writes'), withAct('reads')];
  const directedServices = serviceNamesIn([...writes, ...reads]);
  const unknown = withAct('unknown').filter(({ service }) => !directedServices.includes(service));
  return { name, writes, reads, named: withAct('named'), unknown };
}

/** Returns the services of each topic with a valid name. The entry for unknown topics is last. */
export function serviceTopics(locations: readonly ServiceLocation[]): readonly ServiceTopic[] {
  return buildTopicMap(locations)
    .filter(({ name }) => validateTopicName(name) === undefined)
    .concat(unknownTopics(locations) ?? [])
    .map(({ name, writes, reads, unknown }) => ({
      name,
      writers: serviceNamesIn(writes),
      readers: serviceNamesIn(reads),
      unknownDirection: serviceNamesIn(unknown),
    }));
}

/** Returns the distinct service names in alphabetical order. */
export function serviceNamesIn(locations: readonly { readonly service: string }[]): readonly string[] {
  return [...new Set(locations.map(({ service }) => service))].sort();
}

function fileAndName({ path, name }: { readonly path: string; readonly name: string }): string {
  return `${path}\n${name}`;
}
