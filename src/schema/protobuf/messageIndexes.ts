/**
 * Confluent's frames name a message by its place in the file: `[1, 0]` is the first message inside the second
 * one. Clients count differently: one that reads a descriptor also counts the entries of each `map<…>`, which
 * no one has written, and one that reads the text does not. Confluent's JavaScript client counts no entries
 * at all.
 */
import type { DescriptorProto } from './library.ts';
import type { ProtoFile } from './readFile.ts';

type MessageFilter = (message: DescriptorProto) => boolean;

/**
 * Full names of the messages that may be meant: counted as the schema is registered, then the other ways.
 */
export function messagesAt(file: ProtoFile, indexes: readonly number[]): readonly string[] {
  const filters: readonly MessageFilter[] = [
    asRegistered(file),
    () => true,
    ({ options }) => !options?.mapEntry,
  ];
  const names = filters.map((isCounted) => nameAt(file, indexes, isCounted));
  return [...new Set(names)].filter((name) => name !== undefined);
}

/** Where a message stands, counted as the schema is registered; undefined for one of another file. */
export function findMessageIndexes(file: ProtoFile, fullName: string): readonly number[] | undefined {
  const { package: packageName, messageType } = file.descriptor;
  const prefix = packageName === '' ? '' : `${packageName}.`;
  if (!fullName.startsWith(prefix)) return undefined;
  const indexes: number[] = [];
  let messages: readonly DescriptorProto[] = messageType;
  for (const name of fullName.slice(prefix.length).split('.')) {
    const counted = messages.filter(asRegistered(file));
    const index = counted.findIndex((message) => message.name === name);
    if (index < 0) return undefined;
    indexes.push(index);
    messages = counted[index]?.nestedType ?? [];
  }
  return indexes;
}

/** Entries that a text or a descriptor writes out are messages like any other. */
function asRegistered({ mapEntries }: ProtoFile): MessageFilter {
  return (message) => !mapEntries.has(message);
}

function nameAt(file: ProtoFile, indexes: readonly number[], isCounted: MessageFilter): string | undefined {
  const names = file.descriptor.package === '' ? [] : [file.descriptor.package];
  let messages: readonly DescriptorProto[] = file.descriptor.messageType;
  for (const index of indexes) {
    const message = messages.filter(isCounted)[index];
    // The entry of a map is never a message of its own.
    if (message === undefined || message.options?.mapEntry) return undefined;
    names.push(message.name);
    messages = message.nestedType;
  }
  return indexes.length === 0 ? undefined : names.join('.');
}
