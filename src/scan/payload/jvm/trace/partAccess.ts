/** The members of records, classes, JSON trees and maps that lead to a part of the message. */
import { findAnnotation, listValues } from '../annotations.ts';
import { listPattern } from '../builtinTypes.ts';
import type { ClassIndex } from '../classIndex.ts';
import { evaluateText } from '../evaluateText.ts';
import { bindType } from '../jvmType.ts';
import { isUntyped } from '../unwrapMessage.ts';
import { toPropertyName } from './readConstants.ts';
import type { MessagePart, TraceValue } from './traceValue.ts';

/** Members that return their receiver in another form. */
export const identityPattern =
  /^(?:(?:get)?[vV]alue|name|toString|getBytes|toByteArray|decodeToString|trim|strip|to(?:Upper|Lower)Case|(?:upper|lower)case|stream|elements|asSequence|toList|poll|records|filter|peek|doOnNext|get|orElse\w*|getOr(?:Else|Null|Throw)|onFailure|takeIf|also|getAsJson\w+)$/;
export const lookupPattern = /^(?:get\w*|opt\w*|path|at|required|has|hasNonNull|containsKey)$/;
const scalarAccessorPattern =
  /^(?:as|getAs|get|opt|to)?(text|string|int|long|double|(?:big)?decimal|boolean)(?:eger|Value|OrNull)?$/i;
const scalarNames = new Map([
  ['text', 'String'],
  ['string', 'String'],
  ['int', 'Long'],
  ['long', 'Long'],
  ['boolean', 'Boolean'],
]);

/** Returns the type that an accessor such as `asLong` reads. */
export function findAccessorType(accessor: string): string | undefined {
  const word = scalarAccessorPattern.exec(accessor)?.[1]?.toLowerCase();
  return word && (scalarNames.get(word) ?? 'Double');
}

export function isUntypedPart({ type }: MessagePart): boolean {
  return type === undefined || isUntyped(type);
}

/** Returns an element of a list. A batch is represented by its message, and so is its own element. */
export function getElement(value: TraceValue | undefined): TraceValue | undefined {
  if (value?.kind !== 'field') return value;
  const isList = listPattern.test(value.type?.name ?? '');
  if (!isList && value.path.length === 0 && value.parser === undefined) return value;
  return { kind: 'field', path: [...value.path, '[]'], type: isList ? value.type?.arguments[0] : undefined };
}

export function findProperty(
  part: MessagePart,
  accessor: string,
  index: ClassIndex,
): MessagePart | undefined {
  const start = part.type && index.resolve(part.type);
  if (start === undefined || start.kind === 'enum') return undefined;
  for (const bound of index.listAncestors({ declared: start, arguments: part.type?.arguments ?? [] })) {
    const { declared } = bound;
    const field = declared.fields.find(({ name }) => name === accessor || name === toPropertyName(accessor));
    if (field === undefined || field.modifiers.includes('static')) continue;
    const [wireName] = listValues(
      findAnnotation(field, 'JsonProperty', 'SerializedName', 'SerialName'),
      'value',
    );
    const path = [...part.path, evaluateText(wireName, declared, index) ?? field.name];
    return { kind: 'field', path, type: field.type && bindType(field.type, declared, bound.arguments) };
  }
  return undefined;
}
