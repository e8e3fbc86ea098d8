/** Recognises a message's type by a header, the schema, or a field such as `eventType`. */
import { addTo } from '../../../base/collections/multimap.ts';
import { type DecodedSides, headerText } from '../decoded.ts';
import type { MessageToSend } from '../message.ts';
import { listValueFields, type TrafficType, type TypeMarker } from './topicShape.ts';

/** A received message, or one that is about to be sent. */
type TypedMessage = Pick<MessageToSend, 'value' | 'headers'> & {
  readonly decoded?: DecodedSides | undefined;
};

const typeHeaders =
  /^(?:__TypeId__|(?:x-|ce[_-]|cap-)?(?:(?:event|message|msg|command)[_.-]?(?:type|name)|type))$/i;
const typeFields =
  /^(?:(?:meta|metadata|headers?)\.)?(?:(?:event|message|msg|command|detail)[_-]?(?:type|name)|[@$_]type|@class)$/i;
/** These can also be ordinary data, so they are used only if no other field names the type. */
const ambiguousFields = /^(?:type|kind|event)$/i;
/** A name can be followed by a .NET assembly. Free text is not a name. */
const typeNames = /^[\p{L}_][\p{L}\d_.:/$+-]{0,255}(?:, [\w .,=]{1,255})?$/u;
/** A marker with more values contains data instead of types. */
const maxTypes = 25;

/** Groups the messages in the order of their first occurrence. Messages without a type are omitted. */
export function groupByTrafficType<Message extends TypedMessage>(
  messages: readonly Message[],
): readonly (TrafficType & { readonly records: readonly Message[] })[] {
  const candidates = new Map<string, { marker: TypeMarker; groups: Map<string, Message[]> }>();
  for (const message of messages) {
    for (const { value, ...marker } of listDiscriminators(message)) {
      const id = `${marker.kind} ${marker.name}`;
      const candidate = candidates.get(id) ?? { marker, groups: new Map() };
      candidates.set(id, candidate);
      addTo(candidate.groups, value, message);
    }
  }
  const usable = [...candidates.values()].filter(({ groups }) => groups.size <= maxTypes);
  // The header or schema of an envelope is the same for all types, so a marker that varies is better.
  const chosen = usable.find(({ groups }) => groups.size > 1) ?? usable[0];
  if (chosen === undefined) return [];
  const shortNames = [...chosen.groups.keys()].map(shortenTypeName);
  return [...chosen.groups].map(([value, records]) => {
    const name = shortenTypeName(value);
    const isUnique = shortNames.indexOf(name) === shortNames.lastIndexOf(name);
    return { name: isUnique ? name : value, discriminator: { ...chosen.marker, value }, records };
  });
}

/** Returns the full name of the message's type, or undefined if the message lacks the marker. */
export function readTypeValue(message: TypedMessage, { kind, name }: TypeMarker): string | undefined {
  const { headers = [], decoded } = message;
  if (kind === 'schema') return decoded?.value?.schema?.name;
  if (kind === 'header') {
    const index = headers.findLastIndex(({ key }) => key === name);
    // Spring's header mapper can write a string as JSON.
    return headerText({ headers, decoded }, index)?.replace(/^"(.*)"$/, '$1');
  }
  const node = listValueFields(message).find(({ path }) => path === name)?.node;
  return node?.type === 'string' ? node.value : undefined;
}

/** Removes the package and the outer class from a class name. A name such as `order.created` is unchanged. */
export function shortenTypeName(value: string): string {
  const [name = value] = value.split(',', 1);
  return /[.$+]([A-Z]+[a-z]\w*)$/.exec(name)?.[1] ?? name;
}

/** The most reliable discriminator is first. */
function listDiscriminators(message: TypedMessage): readonly TrafficType['discriminator'][] {
  const headerNames = [...new Set(message.headers?.map(({ key }) => key))];
  const paths = listValueFields(message).map(({ path }) => path);
  let typePaths = paths.filter((path) => typeFields.test(path));
  if (typePaths.length === 0) typePaths = paths.filter((path) => ambiguousFields.test(path));
  const markers: readonly TypeMarker[] = [
    ...headerNames
      .filter((name) => typeHeaders.test(name))
      .map((name) => ({ kind: 'header', name }) as const),
    { kind: 'schema', name: '' },
    ...[...new Set(typePaths)].map((name) => ({ kind: 'field', name }) as const),
  ];
  return markers.flatMap((marker) => {
    const value = readTypeValue(message, marker);
    return value !== undefined && typeNames.test(value) ? [{ ...marker, value }] : [];
  });
}
