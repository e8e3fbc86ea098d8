/**
 * Converts between message names and Confluent's message indexes. For example, `[1, 0]` is the first message
 * nested in the second top-level message.
 *
 * Clients count messages differently, because each `map<…>` field has a synthetic entry message. Clients that
 * read a descriptor count these entry messages, and clients that read `.proto` text do not. Confluent's
 * JavaScript client never counts them.
 */
import type { DescriptorProto } from './library.ts';
import type { ProtoFile } from './readFile.ts';

type MessageFilter = (message: DescriptorProto) => boolean;

/**
 * Returns the full names of the messages that the indexes can refer to. The first name comes from counting
 * the messages as they appear in the registered schema. The other names come from the counting methods of
 * other clients.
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
 * Returns a filter that skips only the entry messages that the parser generated for `map<…>` fields. Entry
 * messages that are declared in the text or descriptor are counted like other messages.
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
