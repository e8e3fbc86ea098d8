/**
 * Sinks are the ways in which one file lets other files supply a topic name. The file that contains the Kafka
 * call exports them, and each file that mentions a sink is analysed with it, even if that file does not
 * import a Kafka library.
 */
import { formatAccessPath } from './access.ts';
import { getLanguageFamily } from './outline.ts';
import type { AccessStep, Declaration } from './program.ts';
import type { UsePurpose } from './rules.ts';
import { toCalledWord } from './wordSet.ts';

export type Sink = WrapperSink | PropertySink | ClientFieldSink;

/**
 * A function or constructor that passes a parameter on to a place where a topic belongs:
 * `publish(topic, event)`.
 */
export interface WrapperSink {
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
  readonly access: readonly AccessStep[];
  readonly purpose: UsePurpose;
}

/** A property of a class that is read as a topic name, such as the `topic` column of an outbox row. */
export interface PropertySink {
  readonly kind: 'property';
  /** The file that declares the class. */
  readonly path: string;
  readonly owner: string;
  /** Starts with the property, and leads from there to the topic name. */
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

/** Equal for sinks that have the same effect. */
export function sinkId(sink: Sink): string {
  const { path, owner = '' } = sink;
  if (sink.kind === 'client') return `${path} ${owner}.${sink.name}`;
  const { role = '', tentative = '' } = sink.purpose;
  const target =
    sink.kind === 'wrapper' ? `.${sink.name} ${sink.parameter.parameter?.index}/${sink.parameterCount}` : '';
  return `${path} ${owner}${target}${formatAccessPath(sink.access)} ${role} ${tentative}`;
}

/**
 * A file can use the sink only if it contains `word`, and all words of at least one of the `alternatives`.
 * See `WordSet`.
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
  // C# omits the end of `SentToAttribute` where it uses the attribute.
  const shortName = family === 'csharp' ? name.replace(/(?<=.)Attribute$/, '') : name;
  const word = family === 'jvm' ? toCalledWord(shortName) : shortName;
  // Only these languages write the type of a receiver in the file that uses it.
  if ((family !== 'jvm' && family !== 'csharp') || isExtension) return { word, alternatives: [[]] };
  const isScalaMethod = path.endsWith('.scala') && owner === undefined && /^[a-z]/.test(name);
  const ownerWords = [
    ...(owner === undefined ? [] : [owner]),
    ...(isScalaMethod ? [getFileStem(path)] : getEnclosingClassWords(path)),
  ];
  return { word, alternatives: [ownerWords, ...supertypes.map((type) => [type])] };
}

/** A Java class is reached through the top-level class of its file, which is named like the file. */
function getEnclosingClassWords(path: string): readonly string[] {
  return path.endsWith('.java') ? [getFileStem(path)] : [];
}

function getFileStem(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
}
