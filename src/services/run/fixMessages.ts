/**
 * Compares encoded messages with the recent messages of their topic, and applies the fixes. It is for
 * messages that have no editable text, such as those of a file or a selection.
 */
import { setImmediate as pause } from 'node:timers/promises';
import {
  EncodingError,
  encodeKey,
  encodeTypedKey,
  encodeValue,
  type PayloadEncoder,
} from '../../client/produce/encoding/payloadEncoders.ts';
import type { EncoderRequest, LoadedEncoder } from '../../client/schemas/encoder.ts';
import {
  emptyText,
  literalKey,
  type ProducerText,
  planProducerText,
} from '../../formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../formats/kafkaFile/render.ts';
import { decodeUtf8, isReadableText } from '../../formats/messages/bytes.ts';
import type { MessageToSend } from '../../formats/messages/message.ts';
import {
  compareShape,
  missingHeaderTemplate,
  type ShapeWarning,
} from '../../formats/messages/shape/compareShape.ts';
import type { TopicShape } from '../../formats/messages/shape/topicShape.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { createIdHeaderFixes } from './createIdHeaderFixes.ts';

const maxCheckedMessages = 100;
const maxWarnings = 8;
/** The number of messages to fix before yielding to the event loop. */
const batchSize = 500;

type EncoderLoader = (request: EncoderRequest) => Promise<LoadedEncoder>;
type MessageComparer = (message: MessageToSend) => readonly ShapeWarning[];

function createComparer(shape: TopicShape): MessageComparer {
  const findIdFix = createIdHeaderFixes(shape);
  return (message) =>
    compareShape(message, shape).map((warning) => {
      if (warning.template !== missingHeaderTemplate) return warning;
      const [, name = ''] = warning.values;
      return { ...warning, fix: warning.fix ?? findIdFix(name, message) };
    });
}

/** Returns the distinct warnings of the first messages. */
export function compareFirstMessages(
  messages: readonly MessageToSend[],
  shape: TopicShape,
): readonly ShapeWarning[] {
  const warnings = messages.slice(0, maxCheckedMessages).flatMap(createComparer(shape));
  const distinct = new Map(
    warnings.map((warning) => [[warning.template, ...warning.values].join(), warning]),
  );
  return [...distinct.values()].slice(0, maxWarnings);
}

/** Returns undefined if the message still differs after its fixes. */
export type MessageFixer = (message: MessageToSend) => MessageToSend | undefined;

export async function loadMessageFixer(shape: TopicShape, loadEncoder: EncoderLoader): Promise<MessageFixer> {
  const encoders = await loadExampleEncoders(shape.example, loadEncoder);
  const compare = createComparer(shape);
  return (message) => fixMessage(message, compare, encoders);
}

/**
 * Returns undefined if any message still differs after its fixes, because one such message can stop a
 * consumer. Also returns undefined if cancelled.
 */
export async function fixMessages(
  messages: readonly MessageToSend[],
  fix: MessageFixer,
  signal?: AbortSignal,
): Promise<readonly MessageToSend[] | undefined> {
  const fixed: MessageToSend[] = [];
  for (const message of messages) {
    const result = fix(message);
    if (result === undefined) return undefined;
    if (fixed.push(result) % batchSize === 0) await pause();
    if (signal?.aborted) return undefined;
  }
  return fixed;
}

/** A fix can only switch a side to the format of the example. */
async function loadExampleEncoders(
  example: ProducerText,
  loadEncoder: EncoderLoader,
): Promise<ReadonlyMap<RecordSide, PayloadEncoder>> {
  const encoders = new Map<RecordSide, PayloadEncoder>();
  const planned = planProducerText(example);
  if ('problems' in planned) return encoders;
  for (const side of ['key', 'value'] as const) {
    const format = planned.plan[`${side}Format`];
    const loaded =
      format.name === 'schema' ? await loadEncoder({ ...format, topic: example.topic, side }) : undefined;
    if (loaded?.failure === undefined)
      encoders.set(side, { format, schema: loaded?.encoder, isExplicit: false });
  }
  return encoders;
}

function fixMessage(
  message: MessageToSend,
  compare: MessageComparer,
  encoders: ReadonlyMap<RecordSide, PayloadEncoder>,
): MessageToSend | undefined {
  const warnings = compare(message);
  if (warnings.length === 0) return message;
  let fixed = message;
  for (const { field, fix } of warnings) {
    const next =
      fix &&
      (field === 'headers'
        ? addHeaders(fixed, fix.apply(emptyText))
        : fixSide(fixed, field, fix.apply, encoders));
    if (next === undefined) return undefined;
    fixed = next;
  }
  return compare(fixed).length === 0 ? fixed : undefined;
}

function addHeaders(message: MessageToSend, text: ProducerText): MessageToSend | undefined {
  const planned = planProducerText(text);
  const rendered = 'plan' in planned ? renderRecord(planned.plan, 0, Date.now()) : undefined;
  if (rendered === undefined || 'problem' in rendered) return undefined;
  return { ...message, headers: [...(message.headers ?? []), ...rendered.value.headers] };
}

/** Returns undefined if the key or value is not text, or if the new format cannot represent it. */
function fixSide(
  message: MessageToSend,
  side: RecordSide,
  apply: (text: ProducerText) => ProducerText,
  encoders: ReadonlyMap<RecordSide, PayloadEncoder>,
): MessageToSend | undefined {
  const [bytes, encoder] = [message[side], encoders.get(side)];
  if (encoder === undefined || bytes === null || (bytes && !isReadableText(bytes))) return undefined;
  const text = apply({ ...emptyText, [side]: bytes ? decodeUtf8(bytes) : '' });
  const addedKey = bytes === undefined ? literalKey(text) : undefined;
  if (addedKey !== undefined) return { ...message, key: addedKey };
  try {
    const selected = new Map([[side, encoder]]);
    if (side === 'value') return { ...message, value: encodeValue(Buffer.from(text.value), selected, 1) };
    // A fix writes a new key as the form would, so it has quotes under a schema.
    const encode = bytes === undefined ? encodeTypedKey : encodeKey;
    return { ...message, key: text.key === '' ? undefined : encode(text.key, selected, 1) };
  } catch (error) {
    if (error instanceof EncodingError) return undefined;
    throw error;
  }
}
