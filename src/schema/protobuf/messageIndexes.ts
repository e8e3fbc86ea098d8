/**
 * Converts between message names and Confluent's message indexes, where `[1, 0]` is the first message nested
 * in the second one. Clients count differently. Those that read a descriptor include the synthetic `map<…>`
 * entry messages, and those that read text do not. Confluent's JavaScript client never counts map entries.
 */
import type { DescriptorProto } from './library.ts';
import type { ProtoFile } from './readFile.ts';

type MessageFilter = (message: DescriptorProto) => boolean;

/**
 * Returns the full names of the messages that the indexes can refer to. The first name results from counting
 * as in the registered schema, and the others from the ways in which other clients count.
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

/**
 * Returns the indexes of a message, counted as in the registered schema. Returns undefined for a message of
 * another file.
 */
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

/**
 * Skips synthetic map entries only. Entries that are explicit in the text or descriptor count like other
 * messages.
 */
function asRegistered({ mapEntries }: ProtoFile): MessageFilter {
  return (message) => !mapEntries.has(message);
}

function nameAt(file: ProtoFile, indexes: readonly number[], isCounted: MessageFilter): string | undefined {
  const names = file.descriptor.package === '' ? [] : [file.descriptor.package];
  let messages: readonly DescriptorProto[] = file.descriptor.messageType;
  for (const index of indexes) {
    const message = messages.filter(isCounted)[index];
    // A map entry is never sent as a message on its own.
    if (message === undefined || message.options?.mapEntry) return undefined;
    names.push(message.name);
    messages = message.nestedType;
  }
  return indexes.length === 0 ? undefined : names.join('.');
}
