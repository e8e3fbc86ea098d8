/** The members of records, classes, JSON trees and maps that lead to a part of the message. */

import { childAt, findChild, textAt } from '../../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../../code/syntax/syntaxNode.ts';
import { findAnnotation, listValues } from '../annotations.ts';
import { findScalarType, listPattern } from '../builtinTypes.ts';
import type { ClassIndex } from '../classIndex.ts';
import { evaluateText } from '../evaluateText.ts';
import type { JvmMethod } from '../jvmClass.ts';
import { bindType, type JvmType, parseType } from '../jvmType.ts';
import { isUntyped } from '../unwrapMessage.ts';
import { toPropertyName } from './readConstants.ts';
import { isTypeSubject, type MessagePart, type TraceValue } from './traceValue.ts';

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

/** The result of unreadable code that has received a part. Its path excludes it from comparisons. */
export const derivedValue: MessagePart = { kind: 'field', path: ['[]'] };

/** The class of a derived value's variable still identifies its fields. */
export function withDeclaredType(
  value: TraceValue | undefined,
  type: JvmType | undefined,
): TraceValue | undefined {
  return value === derivedValue && type !== undefined ? { ...derivedValue, type } : value;
}

export function readLocalType(declarator: SyntaxNode, { owner }: JvmMethod): JvmType | undefined {
  const kotlinType = childAt(findChild(declarator, 'variable_declaration'), 1);
  const text = kotlinType?.text ?? textAt(declarator.parent, 'type');
  return text === '' || text === 'var' ? undefined : parseType(text, owner);
}

export function isUntypedPart({ type }: MessagePart): boolean {
  return type === undefined || isUntyped(type);
}

/** Returns true for a field of a class, and for a part that is declared as a JSON tree or a map. */
export function hasDeclaredType({ member, type }: MessagePart): boolean {
  return member !== undefined || /(?:Node|JsonObject|JSONObject|Map)$/.test(type?.name ?? '');
}

/** A single ID or amount leads into business logic, which does not define the message's structure. */
export function isDetail(value: TraceValue): boolean {
  if (value.kind !== 'field') return value.kind === 'key';
  if (value.path.length === 0 || isTypeSubject(value) || isUntypedPart(value)) return false;
  return findScalarType(value.type?.name ?? '') !== undefined;
}

/** Returns an element of a list. A batch is represented by its message, and so is its own element. */
export function getElement(value: TraceValue | undefined): TraceValue | undefined {
  if (value?.kind !== 'field') return value;
  const isList = listPattern.test(value.type?.name ?? '');
  if (!isList && value.path.length === 0 && value.parser === undefined) return value;
  return {
    kind: 'field',
    path: [...value.path, '[]'],
    member: value.member,
    type: isList ? value.type?.arguments[0] : undefined,
  };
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
    const member = `${declared.name}.${field.name.toLowerCase()}`;
    return {
      kind: 'field',
      path,
      member,
      type: field.type && bindType(field.type, declared, bound.arguments),
    };
  }
  return undefined;
}
