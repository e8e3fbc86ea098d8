/**
 * Resolves the message type of a `google.protobuf.Any` among schemas that the enclosing schema does not
 * import.
 */
import { SchemaError, type SchemaSource } from '../schema.ts';
import { readLinkedFile } from './files.ts';
import type { DescMessage, Registry } from './library.ts';
import { hasTooLongReferenceChain } from './referenceDepth.ts';

export interface AnyType {
  readonly message: DescMessage;
  /** The types of the message's file and of its imports. */
  readonly registry: Registry;
}

/** Returns the type with a full name such as `shop.Order`. */
export type AnyTypeFinder = (name: string) => AnyType | undefined;

/**
 * A schema is parsed only when a message with the same short name is requested. Invalid schemas are skipped.
 * @param sources If several define a type, the first one is used.
 */
export function createAnyTypeFinder(sources: readonly SchemaSource[]): AnyTypeFinder {
  const sourcesByShortName = new Map<string, Set<SchemaSource>>();
  for (const source of sources) {
    // The lookahead leaves the next word unconsumed, because a comment may end with the word "message".
    for (const [, name = ''] of source.text.matchAll(/\bmessage\s+(?=(\w+))/g))
      sourcesByShortName.set(name, (sourcesByShortName.get(name) ?? new Set<SchemaSource>()).add(source));
  }
  const registries = new Map<SchemaSource, Registry | undefined>();
  const types = new Map<string, AnyType>();
  const search = (name: string): AnyType | undefined => {
    for (const source of sourcesByShortName.get(name.slice(name.lastIndexOf('.') + 1)) ?? []) {
      if (!registries.has(source)) registries.set(source, tryLink(source));
      const registry = registries.get(source);
      const message = registry?.getMessage(name);
      if (registry === undefined || message === undefined || hasTooLongReferenceChain(message)) continue;
      types.set(name, { message, registry });
      return { message, registry };
    }
    return undefined;
  };
  return (name) => types.get(name) ?? search(name);
}

function tryLink({ text, references }: SchemaSource): Registry | undefined {
  try {
    return readLinkedFile(text, references).registry;
  } catch (error) {
    if (error instanceof SchemaError) return undefined;
    throw error;
  }
}
