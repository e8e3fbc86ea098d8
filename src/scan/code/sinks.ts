/**
 * Sinks are the ways in which one file lets other files supply a topic name. The file that contains the Kafka
 * call exports them, and each file that mentions a sink is analysed with it, even if that file does not
 * import a Kafka library.
 */
import { formatPath } from './access.ts';
import { familyOf } from './outline.ts';
import type { Access, Declaration } from './program.ts';
import type { Purpose } from './rules.ts';
import { calledWord } from './wordSet.ts';

export type Sink = Wrapper | TopicProperty | ClientField;

/**
 * A function or constructor that passes a parameter on to a place where a topic belongs:
 * `publish(topic, event)`.
 */
export interface Wrapper {
  readonly kind: 'wrapper';
  /** The file that declares the function. */
  readonly path: string;
  /** The class name for a constructor. */
  readonly name: string;
  /** The class of a method. */
  readonly owner: string | undefined;
  /** The supertypes of that class. A caller may know only the interface. */
  readonly supertypes: readonly string[];
  /** An extension method of Kotlin or C#: `owner` is the extended type. */
  readonly isExtension: boolean;
  readonly parameter: Pick<Declaration, 'name' | 'parameter'>;
  readonly parameterCount: number;
  /** Leads from the argument to the topic name. */
  readonly access: readonly Access[];
  readonly purpose: Purpose;
}

/** A property of a class that is read as a topic name, such as the `topic` column of an outbox row. */
export interface TopicProperty {
  readonly kind: 'property';
  /** The file that declares the class. */
  readonly path: string;
  readonly owner: string;
  /** Starts with the property, and leads from there to the topic name. */
  readonly access: readonly Access[];
  readonly purpose: Purpose;
}

/** A field that holds a Kafka client, which other files can call without importing the library. */
export interface ClientField {
  readonly kind: 'client';
  readonly path: string;
  readonly owner: string;
  readonly name: string;
  /** The library modules that the declaring file imports. */
  readonly modules: readonly string[];
}

/** Equal for sinks that have the same effect. */
export function sinkId(sink: Sink): string {
  const { path, owner = '' } = sink;
  if (sink.kind === 'client') return `${path} ${owner}.${sink.name}`;
  const { role = '', tentative = '' } = sink.purpose;
  const target =
    sink.kind === 'wrapper' ? `.${sink.name} ${sink.parameter.parameter?.index}/${sink.parameterCount}` : '';
  return `${path} ${owner}${target}${formatPath(sink.access)} ${role} ${tentative}`;
}

/**
 * A file can use the sink only if it contains `word`, and all words of at least one of the `alternatives`.
 * See `WordSet`.
 */
export function wordsOfSink(sink: Sink): {
  readonly word: string;
  readonly alternatives: readonly (readonly string[])[];
} {
  const family = familyOf(sink.path);
  if (sink.kind === 'property') return { word: sink.owner, alternatives: [wordsToReach(sink.path)] };
  if (sink.kind === 'client') return { word: sink.name, alternatives: [[sink.owner]] };
  const { path, name, owner, supertypes, isExtension } = sink;
  // C# omits the end of `SentToAttribute` where it uses the attribute.
  const bare = family === 'csharp' ? name.replace(/(?<=.)Attribute$/, '') : name;
  const word = family === 'jvm' ? calledWord(bare) : bare;
  // Only these languages write the type of a receiver in the file that uses it.
  if ((family !== 'jvm' && family !== 'csharp') || isExtension) return { word, alternatives: [[]] };
  const isScalaMethod = path.endsWith('.scala') && owner === undefined && /^[a-z]/.test(name);
  const own = [
    ...(owner === undefined ? [] : [owner]),
    ...(isScalaMethod ? [stemOf(path)] : wordsToReach(path)),
  ];
  return { word, alternatives: [own, ...supertypes.map((type) => [type])] };
}

/** A Java class is reached through the top-level class of its file, which is named like the file. */
function wordsToReach(path: string): readonly string[] {
  return path.endsWith('.java') ? [stemOf(path)] : [];
}

function stemOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
}
