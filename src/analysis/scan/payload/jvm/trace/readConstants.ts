/** Reads the constants with which a listener compares a field, a header or the topic. */
import { childAt, textAt } from '../../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../../code/syntax/syntaxNode.ts';
import { evaluateText } from '../evaluateText.ts';
import { findVariable, getCode, readCall, readClassLiteral } from '../expressions.ts';
import { findEnumArgument } from '../findEnumArgument.ts';
import type { EnumConstant, JvmClass, JvmMethod } from '../jvmClass.ts';
import { getSimpleName } from '../jvmType.ts';
import { computesText, readEnumTexts, readEnumValues } from '../readEnumValues.ts';
import type { ServiceConfig } from '../serviceConfig.ts';
import type { ClassOption, MessagePart, TraceValue } from './traceValue.ts';

const collectionPattern = /^(?:of|asList|setOf|listOf|arrayOf)$/;
const enumValueOfPattern = /(?<!\b(?:String|Integer|Long)\.)\b(?:valueOf|enumValueOf)\b/;
const changedNamePattern = /\.name(?:\(\))?\.(?:toLowerCase|lowercase|replace)/;

/** Returns the values of a constant or a constant collection, as they are in a message. */
export function readConstants(
  node: SyntaxNode | undefined,
  subject: TraceValue | undefined,
  method: JvmMethod,
  config: ServiceConfig,
): readonly string[] {
  if (node === undefined || subject === undefined) return [];
  const collection = readCall(findVariable(node, method)?.initializer ?? node);
  const items = collection && collectionPattern.test(collection.name) ? collection.arguments : [node];
  return items.flatMap((item) => readConstant(item, subject, method.owner, config) ?? []);
}

function readConstant(
  node: SyntaxNode,
  subject: TraceValue,
  scope: JvmClass,
  config: ServiceConfig,
): string | undefined {
  const { index, settings } = config;
  const text = evaluateText(node, scope, index);
  if (text !== undefined) {
    const expanded = settings.expand(text);
    return expanded.includes('${') ? undefined : expanded;
  }
  const findConstant = (name: string) => {
    const qualifier = (scope.file.imports.get(name) ?? name).split('.').slice(0, -1).join('.');
    // A case label has no qualifier.
    const isPart = subject.kind === 'field' || subject.kind === 'header';
    const type = qualifier === '' && isPart ? subject.type : { name: qualifier, scope };
    const declared = type && index.resolve(type);
    const constant = declared?.constants.find((candidate) => candidate.name === getSimpleName({ name }));
    return declared && constant && { declared, constant };
  };
  const direct = findConstant(node.text);
  if (direct !== undefined) return getWireValue(direct.declared, direct.constant, subject, config);
  if (subject.kind === 'header' && node.type === 'identifier' && node.parent?.type === 'switch_label')
    return node.text;
  const { receiver, name } = readCall(node) ?? { receiver: childAt(node, 0), name: textAt(node, -1) };
  const literal = readClassLiteral(receiver, scope);
  if (literal !== undefined && toPropertyName(name) === 'simpleName') return getSimpleName(literal);
  const owner = receiver && findConstant(receiver.text);
  if (owner === undefined) return undefined;
  if (name === 'name') return owner.constant.name;
  if (name === 'toString')
    return readEnumTexts(owner.declared, index)[owner.declared.constants.indexOf(owner.constant)]?.toString();
  return evaluateText(findArgument(owner.declared, owner.constant, name), owner.declared, index);
}

/** Reads `type.getPayloadClass()`, where each constant of an enum names a class. */
export function listEnumClasses(
  subject: MessagePart,
  declared: JvmClass,
  member: string,
  config: ServiceConfig,
): readonly ClassOption[] {
  // Such an enum often covers all topics, and then names the topic of each constant.
  const onTopic = declared.constants.filter((constant) =>
    constant.arguments.some((argument) => evaluateText(argument, declared, config.index) === config.topic),
  );
  return (onTopic.length > 0 ? onTopic : declared.constants).flatMap((constant) => {
    const type = readClassLiteral(findArgument(declared, constant, member), declared);
    if (type === undefined) return [];
    const value = getWireValue(declared, constant, subject, config);
    return { type, tests: value === undefined ? [] : [{ subject, values: [value] }] };
  });
}

/** Returns the property that a factory such as `Status.fromCode` compares, or undefined if it is unknown. */
export function findEnumKey({ methods, fields }: JvmClass, factoryName: string): string | undefined {
  const body = methods.find(({ name }) => name === factoryName)?.body;
  const words = body
    ?.descendants(['identifier'])
    .filter(({ previous }) => previous?.type === '.')
    .map(({ text }) => toPropertyName(text));
  const field = fields.find(({ name }) => words?.includes(name));
  if (field !== undefined) return field.name;
  const code = getCode(body);
  if (factoryName === 'valueOf' || enumValueOfPattern.test(code)) return 'name';
  return words?.includes('name') && !changedNamePattern.test(code) ? 'name' : undefined;
}

export function toPropertyName(accessor: string): string {
  return accessor.replace(/^(?:get|is)([A-Z])/, (_, initial: string) => initial.toLowerCase());
}

function getWireValue(
  declared: JvmClass,
  constant: EnumConstant,
  subject: TraceValue,
  { index }: ServiceConfig,
): string | undefined {
  if ('enumKey' in subject && subject.enumKey !== undefined) {
    const text = evaluateText(findArgument(declared, constant, subject.enumKey), declared, index);
    return subject.enumKey === 'name' ? (text ?? constant.name) : text;
  }
  return readEnumValues(declared, index)[declared.constants.indexOf(constant)]?.toString();
}

function findArgument(declared: JvmClass, constant: EnumConstant, accessor: string): SyntaxNode | undefined {
  const getter = declared.methods.find(
    ({ name, parameters }) => name === accessor && parameters.length === 0,
  );
  return computesText(getter) ? undefined : findEnumArgument(declared, constant, toPropertyName(accessor));
}
