/**
 * A sink is a parameter, property or field through which other files can supply a topic name, such as `topic`
 * in a project's own `publish(topic, event)`. Sinks are found in the file that calls Kafka. The scanner then
 * analyses every file that mentions a sink, even if that file imports no Kafka library.
 */

import type { AccessStep, Declaration } from './program.ts';
import { formatAccessPath, toPropertyKey } from './resolve/accessPath.ts';
import { getLanguageFamily } from './resolve/outline.ts';
import type { UsePurpose } from './rules.ts';
import { toCalledWord } from './wordSet.ts';

export type Sink = WrapperSink | PropertySink | ClientFieldSink;

/**
 * A function or constructor that passes one of its parameters to Kafka as a topic name:
 * `publish(topic, event)`.
 */
export interface WrapperSink {
  readonly kind: 'wrapper';
  /** The file that declares the function. */
  readonly path: string;
  /** The function name, or the class name for a constructor. */
  readonly name: string;
  /** The class of a method. */
  readonly owner: string | undefined;
  /**
   * The supertypes of that class. They are needed because a caller may refer to the object only by its
   * interface.
   */
  readonly supertypes: readonly string[];
  /** True for a Kotlin or C# extension method. `owner` is then the extended type. */
  readonly isExtension: boolean;
  readonly parameter: Pick<Declaration, 'name' | 'parameter'>;
  readonly parameterCount: number;
  /** The access path from the argument to the topic name. */
  readonly access: readonly AccessStep[];
  readonly purpose: UsePurpose;
}

/** A property of a class that is read as a topic name, such as the `topic` column of an outbox row. */
export interface PropertySink {
  readonly kind: 'property';
  /** The file that declares the class. */
  readonly path: string;
  readonly owner: string;
  /** The access path to the topic name, starting with the property. */
  readonly access: readonly AccessStep[];
  readonly purpose: UsePurpose;
}

/** A field that holds a Kafka client, which other files can call without importing the library. */
export interface ClientFieldSink {
  readonly kind: 'client';
  readonly path: string;
  readonly owner: string;
  readonly name: string;
  /** The library modules that the declaring file imports. */
  readonly modules: readonly string[];
}

/** A sink, and the place to which it passes the topic. Both are identified by their `sinkId`. */
export interface SinkLink {
  readonly sink: string;
  /** Empty if the topic goes directly to Kafka. */
  readonly target: string;
}

/** Collects the distinct sinks of a file, and their links. */
export class SinkCollector {
  readonly #sinks = new Map<string, Sink>();
  readonly #links = new Map<string, SinkLink>();

  /** @param target See `SinkLink.target`. */
  add(sinks: readonly Sink[], target = ''): void {
    for (const sink of sinks) {
      const id = sinkId(sink);
      this.#sinks.set(id, sink);
      this.#links.set(`${id}\n${target}`, { sink: id, target });
    }
  }

  result(): { readonly sinks: readonly Sink[]; readonly sinkLinks: readonly SinkLink[] } {
    return { sinks: [...this.#sinks.values()], sinkLinks: [...this.#links.values()] };
  }
}

/**
 * Identifies the property or constructor parameter in which a sink stores the topic, regardless of the
 * direction. Returns undefined for other functions, because they use the topic when they are called.
 */
export function storageId(sink: WrapperSink | PropertySink): string | undefined {
  const keys = sink.access.map(({ name }) => toPropertyKey(name)).join('.');
  if (sink.kind === 'property') return `${sink.path} ${sink.owner} ${keys}`;
  const constructorName = getLanguageFamily(sink.path) === 'go' ? /^New/ : /^[A-Z]/;
  if (sink.owner !== undefined || !constructorName.test(sink.name)) return undefined;
  return `${sink.path} ${sink.name}(${sink.parameter.name}) ${keys}`;
}

/** Returns an ID that is equal for sinks with the same effect. */
export function sinkId(sink: Sink): string {
  const { path, owner = '' } = sink;
  if (sink.kind === 'client') return `${path} ${owner}.${sink.name}`;
  const { id = '', role = id, tentative = '' } = sink.purpose;
  const target =
    sink.kind === 'wrapper' ? `.${sink.name} ${sink.parameter.parameter?.index}/${sink.parameterCount}` : '';
  return `${path} ${owner}${target}${formatAccessPath(sink.access)} ${role} ${tentative}`;
}

/**
 * Returns the words that must occur in a file that uses the sink. The file must contain `word`, and all words
 * of at least one list in `alternatives`. See `WordSet`.
 */
export function getRequiredWords(sink: Sink): {
  readonly word: string;
  readonly alternatives: readonly (readonly string[])[];
} {
  const family = getLanguageFamily(sink.path);
  if (sink.kind === 'property')
    return { word: sink.owner, alternatives: [getEnclosingClassWords(sink.path)] };
  if (sink.kind === 'client') return { word: sink.name, alternatives: [[sink.owner]] };
  const { path, name, owner, supertypes, isExtension } = sink;
  // C# omits the `Attribute` suffix where an attribute is applied.
  const shortName = family === 'csharp' ? name.replace(/(?<=.)Attribute$/, '') : name;
  const word = family === 'jvm' ? toCalledWord(shortName) : shortName;
  // Only in JVM languages and C# can the calling file be expected to contain the name of the receiver's type.
  if ((family !== 'jvm' && family !== 'csharp') || isExtension) return { word, alternatives: [[]] };
  const isScalaMethod = path.endsWith('.scala') && owner === undefined && /^[a-z]/.test(name);
  const ownerWords = [
    ...(owner === undefined ? [] : [owner]),
    ...(isScalaMethod ? [getFileStem(path)] : getEnclosingClassWords(path)),
  ];
  return { word, alternatives: [ownerWords, ...supertypes.map((type) => [type])] };
}

/**
 * Returns the name of a Java file's top-level class, which equals the file name. Other files need this name
 * to refer to nested classes.
 */
function getEnclosingClassWords(path: string): readonly string[] {
  return path.endsWith('.java') ? [getFileStem(path)] : [];
}

function getFileStem(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
}
