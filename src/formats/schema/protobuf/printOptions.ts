/** Prints the options of a descriptor as statements or in brackets. */
import {
  type DescField,
  type Message,
  type ReflectMessage,
  reflect,
  type UninterpretedOption,
} from './library.ts';
import { optionName } from './options.ts';
import { escapeBytes } from './readField.ts';
import { wellKnownTypes } from './wellKnown.ts';

type Options = Message & { readonly uninterpretedOption: readonly UninterpretedOption[] };

/** Quotes a string. Protobuf accepts JSON's escapes. */
export function quoteString(text: string): string {
  return JSON.stringify(text);
}

export function optionStatements(options: Options | undefined): readonly string[] {
  return assignments(options).map((assignment) => `option ${assignment};`);
}

/** @param pseudoOptions Assignments that the descriptor does not store as options, such as `default = 5`. */
export function bracketOptions(pseudoOptions: readonly string[], options: Options | undefined): string {
  const all = [...pseudoOptions, ...assignments(options)];
  return all.length === 0 ? '' : ` [${all.join(', ')}]`;
}

function assignments(options: Options | undefined): readonly string[] {
  if (options === undefined) return [];
  const desc = wellKnownTypes.getMessage(options.$typeName);
  const builtIn = desc === undefined ? [] : fieldAssignments(reflect(desc, options), '');
  return [
    ...builtIn,
    ...options.uninterpretedOption.map((option) => `${optionName(option)} = ${formatCustomValue(option)}`),
  ];
}

function fieldAssignments(message: ReflectMessage, path: string): readonly string[] {
  return message.fields
    .filter((field) => message.isSet(field) && field.name !== 'uninterpreted_option')
    .flatMap((field) => {
      const name = `${path}${field.name}`;
      if (field.fieldKind === 'list')
        return Array.from(message.get(field), (item) => `${name} = ${formatValue(field, item)}`);
      // A nested option, such as features.field_presence.
      if (field.fieldKind === 'message') return fieldAssignments(message.get(field), `${name}.`);
      return [`${name} = ${formatValue(field, message.get(field))}`];
    });
}

function formatValue(field: DescField, value: unknown): string {
  if (field.enum !== undefined) return field.enum.value[value as number]?.name ?? String(value);
  if (field.message === undefined) return typeof value === 'string' ? quoteString(value) : String(value);
  const message = value as ReflectMessage;
  const setFields = message.fields.filter((item) => message.isSet(item));
  return `{ ${setFields.map((item) => `${item.name}: ${formatValue(item, message.get(item))}`).join(', ')} }`;
}

function formatCustomValue(option: UninterpretedOption): string {
  if (Object.hasOwn(option, 'aggregateValue')) return `{ ${option.aggregateValue} }`;
  if (Object.hasOwn(option, 'identifierValue')) return option.identifierValue;
  if (Object.hasOwn(option, 'positiveIntValue')) return String(option.positiveIntValue);
  if (Object.hasOwn(option, 'negativeIntValue')) return String(option.negativeIntValue);
  if (Object.hasOwn(option, 'stringValue')) return `"${escapeBytes(option.stringValue)}"`;
  const { doubleValue } = option;
  if (Number.isFinite(doubleValue)) return String(doubleValue);
  return doubleValue === Number.NEGATIVE_INFINITY ? '-inf' : '-nan';
}
