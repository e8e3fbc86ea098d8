/** Reads the values that represent an enum's constants. */
import { findAnnotation, getWord, hasAnnotation, listValues } from './annotations.ts';
import type { ClassIndex } from './classIndex.ts';
import { evaluateText } from './evaluateText.ts';
import { getCode, listCalls } from './expressions.ts';
import { findEnumArgument } from './findEnumArgument.ts';
import { type JvmClass, type JvmMethod, type JvmVariable, listMethods } from './jvmClass.ts';

/** Undefined if the value is unknown. */
type EnumValue = string | number | undefined;

/** Returns the JSON values. `@JsonValue` overrides a constant's annotation, which overrides `toString()`. */
export function readEnumValues(
  declared: JvmClass,
  index: ClassIndex,
  usesToString = false,
): readonly EnumValue[] {
  const { constants, methods, fields } = declared;
  if (getWord(findAnnotation(declared, 'JsonFormat'), 'shape')?.startsWith('NUMBER'))
    return constants.map((_, ordinal) => ordinal);
  const getter = methods.find((method) => hasAnnotation(method, 'JsonValue'));
  const valueField =
    fields.find((field) => hasAnnotation(field, 'JsonValue')) ?? findUsedField(declared, getter);
  if (valueField !== undefined) return readConstants(declared, index, getter, valueField);
  // With a creator, Jackson does not compare the text itself.
  const hasCreator = listMethods(declared).some((method) => hasAnnotation(method, 'JsonCreator'));
  let printer = getter;
  if (usesToString && !hasCreator) printer ??= methods.find(({ name }) => name === 'toString');
  const printed = readConstants(declared, index, printer, findUsedField(declared, printer));
  return constants.map((constant, ordinal) => {
    const named = findAnnotation(constant, 'JsonProperty', 'SerializedName', 'SerialName');
    return evaluateText(listValues(named, 'value')[0], declared, index) ?? printed[ordinal]?.toString();
  });
}

/** Returns the result of `toString()` for each constant. */
export function readEnumTexts(declared: JvmClass, index: ClassIndex): readonly EnumValue[] {
  const printer = declared.methods.find(({ name }) => name === 'toString');
  return readConstants(declared, index, printer, findUsedField(declared, printer));
}

/** Returns the texts that `valueOf` or a method such as `fromCode` accepts, or none if they are unknown. */
export function readEnumInputs(declared: JvmClass, methodName: string, index: ClassIndex): readonly string[] {
  const names = declared.constants.map(({ name }) => name);
  const factory = listMethods(declared).find(({ name }) => name === methodName);
  const called = [methodName, ...listCalls(factory?.body).map(({ name }) => name)];
  if (called.some((name) => /^(?:valueOf|enumValueOf|name)$/.test(name))) return names;
  const field = findUsedField(declared, factory);
  if (field !== undefined)
    return readConstants(declared, index, undefined, field).flatMap((value) => value?.toString() ?? []);
  return listIdentifiers(factory).includes('name') ? names : [];
}

/** Returns each constant's argument for a field, or its name if there is no field. */
function readConstants(
  declared: JvmClass,
  index: ClassIndex,
  getter: JvmMethod | undefined,
  field: JvmVariable | undefined,
): readonly EnumValue[] {
  if (computesText(getter)) return declared.constants.map(() => undefined);
  const isLowerCase = /lowercase\(/i.test(getCode(getter?.body));
  return declared.constants.map((constant) => {
    const argument = field && findEnumArgument(declared, constant, field.name);
    if (argument !== undefined && /^-?\d+$/.test(argument.text)) return Number(argument.text);
    const value = field === undefined ? constant.name : evaluateText(argument, declared, index);
    return isLowerCase ? value?.toLowerCase() : value;
  });
}

/** Returns true for a getter such as `"order." + code` or `name().replace('_', '-')`. */
export function computesText(getter: JvmMethod | undefined): boolean {
  const parts = getter?.body?.descendants(['binary_expression', 'string_literal', 'character_literal']) ?? [];
  return parts.length > 0;
}

function findUsedField(declared: JvmClass, method: JvmMethod | undefined): JvmVariable | undefined {
  const stems = listIdentifiers(method).map((name) => name.replace(/^get/, '').toLowerCase());
  return listInstanceFields(declared).find(({ name }) => stems.includes(name.toLowerCase()));
}

function listIdentifiers(method: JvmMethod | undefined): readonly string[] {
  return method?.body?.descendants(['identifier']).map(({ text }) => text) ?? [];
}

function listInstanceFields({ fields }: JvmClass): readonly JvmVariable[] {
  return fields.filter(({ modifiers }) => !modifiers.includes('static'));
}
