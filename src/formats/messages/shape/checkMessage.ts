/** Combines the warnings from the types in the code with those from the topic's recent messages. */
import type { MessageToSend } from '../message.ts';
import { checkPayload } from './checkPayload.ts';
import { isFormatWarning, unknownFieldTemplate, wrongTypeTemplate } from './checkValue.ts';
import { findMessageType, listCodeTypes } from './codeTypes.ts';
import { compareShape, type ShapeWarning } from './compareShape.ts';
import type { DeclaredPayload } from './declaredPayload.ts';
import { listMessageTypes } from './messageTypes.ts';
import { listValueFields, type TopicShape } from './topicShape.ts';
import { readTypeValue } from './trafficTypes.ts';

/** A mistake that both sources reveal is reported once, with the name of the class. */
export function checkMessage(
  message: MessageToSend,
  shape: TopicShape | undefined,
  payloads: readonly DeclaredPayload[],
  noted: readonly DeclaredPayload[] = [],
): readonly ShapeWarning[] {
  const fromCode = checkPayload(message, payloads, noted);
  if (shape === undefined) return fromCode;
  if (isAbsentFromTraffic(message, shape, payloads)) {
    // All types of a topic pass through the same deserializers, so the encodings still apply.
    const encodings = {
      ...shape,
      types: [],
      fieldTypes: new Map(),
      fieldPresence: new Map(),
      requiredHeaders: [],
      requiresKey: false,
    };
    return [...fromCode, ...compareShape(message, encodings)];
  }
  // A field that the application sends is no mistake, even if the listeners ignore it.
  const sent =
    shape.types?.find(({ discriminator }) => readTypeValue(message, discriminator) === discriminator.value)
      ?.shape ?? shape;
  const example = { ...message, value: Buffer.from(sent.example.value) };
  const sentPaths = new Set([...sent.fieldTypes.keys(), ...listValueFields(example).map(({ path }) => path)]);
  // If the application sends another notation too, the listener may have a custom deserializer.
  const isSentNotation = (warning: ShapeWarning): boolean =>
    isFormatWarning(warning) &&
    checkPayload(example, payloads).some(
      (other) => isFormatWarning(other) && other.values[0] === warning.values[0],
    );
  // A consumer can skip an invalid message silently, so all recent messages must agree on the field's type.
  const isConsumedType = ({ template, values: [path = '', type] }: ShapeWarning): boolean =>
    template === wrongTypeTemplate &&
    sent.fieldTypes.get(path) === type &&
    (sent.consumedValues ?? [])
      .flatMap((value) => checkPayload({ ...message, value }, payloads))
      .some((other) => other.template === template && other.values[0] === path);
  const declared = fromCode
    .filter((warning) => !isSentNotation(warning) && !isConsumedType(warning))
    .filter(({ template, values: [path = ''] }) => template !== unknownFieldTemplate || !sentPaths.has(path));
  const fromTraffic = compareShape(message, shape);
  return [
    ...declared.map((warning) => ({
      ...warning,
      fix: warning.fix ?? fromTraffic.find((other) => repeats(other, warning))?.fix,
    })),
    ...fromTraffic.filter((warning) => !declared.some((other) => repeats(warning, other))),
  ];
}

function repeats({ field, template, values }: ShapeWarning, declared: ShapeWarning): boolean {
  if ([template, declared.template].every((text) => text.startsWith('The value is not valid JSON')))
    return true;
  const [subject = ''] = declared.values;
  return declared.field === field && (field === 'key' || values.includes(subject));
}

/** Returns true if the code declares the message's type, and all recent messages have other types. */
function isAbsentFromTraffic(
  message: MessageToSend,
  shape: TopicShape,
  payloads: readonly DeclaredPayload[],
): boolean {
  const own = findMessageType(message, listCodeTypes(payloads));
  return listMessageTypes({ payloads }, shape).some(
    ({ name, origin }) => origin === 'code' && name === own?.name,
  );
}
