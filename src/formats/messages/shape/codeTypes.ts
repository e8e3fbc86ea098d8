/** Groups a topic's declared payloads by message type, and recognises the type of a message. */
import { printJson } from '../../schema/exactJson.ts';
import type { MessageToSend, ReceivedRecord } from '../message.ts';
import { checkValue, isFormatWarning } from './checkValue.ts';
import type { DeclaredPayload } from './declaredPayload.ts';
import { isSameType, listGeneralListeners, rankSources, typeIdHeader } from './listeners.ts';
import { listValueFields, parseJsonBytes } from './topicShape.ts';
import { readTypeValue, shortenTypeName } from './trafficTypes.ts';

export interface CodeType {
  readonly name: string;
  /** The handlers and the publishers. */
  readonly payloads: readonly DeclaredPayload[];
}

export type MessageContent = Pick<MessageToSend, 'value' | 'headers'> & Pick<ReceivedRecord, 'decoded'>;

/** The type that gives the best sample is first. */
export function listCodeTypes(payloads: readonly DeclaredPayload[]): readonly CodeType[] {
  const general = listGeneralListeners(payloads);
  const ranked = rankSources(payloads);
  // A handler can be selected even if the fields of its type are unknown.
  const handlers = payloads.filter((payload) => payload.role === 'reads' && !general.includes(payload));
  const groups: [DeclaredPayload, ...DeclaredPayload[]][] = [];
  for (const payload of new Set([...ranked, ...handlers])) {
    let group = groups.find(([first]) => isSameType(first, payload));
    // Services often have their own classes for the same message.
    if (payload.role === 'writes' && payload.discriminator === undefined)
      group ??= groups.find(([first]) => general.includes(first) || first.typeName === payload.typeName);
    if (group === undefined) groups.push([payload]);
    else group.push(payload);
  }
  const isHandledAndPublished = (group: readonly DeclaredPayload[]): boolean =>
    group.some((payload) => handlers.includes(payload)) && group.some(({ role }) => role === 'writes');
  groups.sort((a, b) => Number(isHandledAndPublished(b)) - Number(isHandledAndPublished(a)));
  return groups.map((group) => {
    const [{ typeName, discriminator, value }] = group;
    const isTree = value?.properties !== undefined && value.title === undefined;
    const isShared = groups.some((other) => other !== group && other[0].typeName === typeName);
    return {
      name: (isShared || isTree) && discriminator ? String(discriminator.value) : typeName,
      payloads: group,
    };
  });
}

/** Returns undefined if the message has none of the types. */
export function findMessageType(message: MessageContent, types: readonly CodeType[]): CodeType | undefined {
  const named = findNamedType(message, types);
  // Classes can have the same fields, so a header that names another class is decisive.
  if (message.headers?.some(({ key }) => key === typeIdHeader)) return named;
  return named ?? findFittingType(message, types);
}

/** Returns the type that the message's discriminator or type header names. */
function findNamedType(message: MessageContent, types: readonly CodeType[]): CodeType | undefined {
  const selected = types.find(({ payloads }) =>
    payloads.some((payload) => hasDiscriminator(message, payload)),
  );
  const id =
    readTypeValue(message, { kind: 'header', name: typeIdHeader }) ?? message.decoded?.value?.schema?.name;
  if (selected !== undefined || id === undefined) return selected;
  return types
    .filter(lacksDiscriminator)
    .find(({ payloads }) =>
      payloads.some(
        ({ typeId, typeName }) => typeId?.values.includes(id) || typeName === shortenTypeName(id),
      ),
    );
}

/** Returns the first type without a discriminator whose fields the message has. */
function findFittingType({ value }: MessageContent, types: readonly CodeType[]): CodeType | undefined {
  if (value === null) return undefined;
  return types
    .filter(lacksDiscriminator)
    .find(({ payloads }) =>
      payloads.some((payload) => payload.value && checkValue(value, payload).every(isFormatWarning)),
    );
}

function unquoteValue(message: MessageContent): MessageContent {
  const node = message.value && parseJsonBytes(message.value);
  return node?.type === 'string' ? { ...message, value: Buffer.from(node.value) } : message;
}

function lacksDiscriminator({ payloads }: CodeType): boolean {
  return payloads.every(({ discriminator }) => discriminator === undefined);
}

export function hasDiscriminator(
  content: MessageContent,
  { discriminator, isQuoted }: DeclaredPayload,
): boolean {
  if (discriminator === undefined) return false;
  const message = isQuoted ? unquoteValue(content) : content;
  const { kind, name, value, isGuessed } = discriminator;
  if (isGuessed && typeof value === 'string')
    return readTypeValue(message, discriminator)?.toLowerCase() === value.toLowerCase();
  if (kind === 'header' || typeof value === 'string')
    return readTypeValue(message, discriminator) === String(value);
  return listValueFields(message).some(
    ({ path, node }) => path === name && printJson(node) === String(value),
  );
}
