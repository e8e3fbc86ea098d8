/**
 * Parses the options of a `.proto` text. Built-in options become fields of the descriptor's options. Custom
 * options stay uninterpreted, because Eddy does not use them.
 */
import { schemaLimits } from '../schema.ts';
import {
  create,
  type DescMessage,
  type JsonObject,
  type JsonValue,
  type MessageShape,
  mergeFromJson,
  type UninterpretedOption,
  UninterpretedOptionSchema,
} from './library.ts';
import { type ProtoTokenizer, parseIntegerLiteral, type SourceRange } from './tokens.ts';

export interface ParsedOption extends SourceRange {
  /** A name such as `deprecated`, `features.field_presence` or `(shop.rule).max`. */
  readonly name: string;
  readonly value: UninterpretedOption;
}

/** Reads `name = value`, after the `option` keyword or inside brackets. */
export function readOption(tokens: ProtoTokenizer): ParsedOption {
  const { start } = tokens.current;
  const parts: { namePart: string; isExtension: boolean }[] = [];
  do {
    const isExtension = tokens.skip('(');
    const name = isExtension
      ? tokens.fullName('the name of an option')
      : tokens.name('the name of an option');
    if (isExtension) tokens.expect(')');
    parts.push({ namePart: name.text, isExtension });
  } while (tokens.skip('.'));
  const { end } = tokens;
  tokens.expect('=');
  const value = create(UninterpretedOptionSchema, { name: parts, ...readValue(tokens) });
  return { name: optionName(value), value, start, end };
}

/** Reads an optional list such as `[packed = true, (shop.rule).max = 5]`. */
export function readBracketOptions(tokens: ProtoTokenizer): readonly ParsedOption[] {
  const options: ParsedOption[] = [];
  if (!tokens.skip('[')) return options;
  do options.push(readOption(tokens));
  while (tokens.skip(','));
  tokens.expect(']');
  return options;
}

export function optionName({ name }: UninterpretedOption): string {
  return name.map(({ namePart, isExtension }) => (isExtension ? `(${namePart})` : namePart)).join('.');
}

/** Reads a body in braces. Returns its options, and calls `readOther` for every other statement. */
export function readBody(tokens: ProtoTokenizer, readOther: () => void): readonly ParsedOption[] {
  const options: ParsedOption[] = [];
  tokens.expect('{');
  while (!tokens.skip('}')) {
    if (tokens.skip(';')) continue;
    if (tokens.skip('option')) {
      options.push(readOption(tokens));
      tokens.expect(';');
    } else {
      readOther();
    }
  }
  return options;
}

/** Builds the options message of a descriptor. Returns undefined if there are no options. */
export function buildOptions<Desc extends DescMessage>(
  schema: Desc,
  parsedOptions: readonly ParsedOption[],
  tokens: ProtoTokenizer,
): MessageShape<Desc> | undefined {
  if (parsedOptions.length === 0) return undefined;
  const options = create(schema);
  const customOptions: UninterpretedOption[] = [];
  for (const option of parsedOptions) {
    const json = toProtoJson(schema, option.value);
    if (json === undefined) {
      customOptions.push(option.value);
      continue;
    }
    const name = option.value.name[0]?.namePart ?? '';
    if (!schema.fields.some((field) => field.name === name)) {
      tokens.failAt(option, `Unknown option ${name}. Write a custom option in parentheses: (${name}).`);
    }
    try {
      mergeFromJson(schema, options, json);
    } catch {
      tokens.failAt(option, `The option ${option.name} cannot have this value.`);
    }
  }
  return Object.assign(options, { uninterpretedOption: customOptions });
}

/**
 * Converts a built-in option to ProtoJSON for the library. Returns undefined for custom and aggregate
 * options.
 */
function toProtoJson(schema: DescMessage, option: UninterpretedOption): JsonObject | undefined {
  if (option.aggregateValue !== '' || option.name.some(({ isExtension }) => isExtension)) return undefined;
  const [first, ...rest] = option.name.map(({ namePart }) => namePart);
  const value = rest.reduceRight<JsonValue>((inner, name) => ({ [name]: inner }), toJsonValue(option));
  const isList = schema.fields.some(({ name, fieldKind }) => name === first && fieldKind === 'list');
  return { [first ?? '']: isList ? [value] : value };
}

function toJsonValue(option: UninterpretedOption): JsonValue {
  if (option.identifierValue === 'true') return true;
  if (option.identifierValue === 'false') return false;
  if (option.identifierValue !== '') return option.identifierValue;
  if (option.positiveIntValue !== 0n) return Number(option.positiveIntValue);
  if (option.negativeIntValue !== 0n) return Number(option.negativeIntValue);
  return option.doubleValue || new TextDecoder().decode(option.stringValue);
}

type OptionValue = Partial<Omit<UninterpretedOption, '$typeName' | '$unknown' | 'name'>>;

function readValue(tokens: ProtoTokenizer): OptionValue {
  if (tokens.at('{')) return { aggregateValue: readAggregate(tokens) };
  if (tokens.current.kind === 'string') return { stringValue: tokens.string() };
  const isNegative = tokens.skip('-');
  if (!isNegative) tokens.skip('+');
  if (tokens.current.kind === 'name') {
    const word = tokens.take().text;
    if (!isNegative) return { identifierValue: word };
    return { doubleValue: word === 'inf' ? Number.NEGATIVE_INFINITY : Number.NaN };
  }
  if (tokens.current.kind !== 'number') tokens.fail('a value');
  const { text } = tokens.take();
  const integer = parseIntegerLiteral(text);
  if (integer === undefined) return { doubleValue: isNegative ? -Number(text) : Number(text) };
  return isNegative ? { negativeIntValue: -integer } : { positiveIntValue: integer };
}

/** Reads a value in braces, and returns its tokens joined with spaces. */
function readAggregate(tokens: ProtoTokenizer): string {
  const words: string[] = [];
  const open = tokens.expect('{');
  for (let depth = 1; ;) {
    if (tokens.current.kind === 'end') tokens.failAt(open, 'This { has no matching }.');
    if (tokens.at('{')) depth++;
    if (depth > schemaLimits.depth)
      tokens.failAt(tokens.current, `At most ${schemaLimits.depth} levels of nesting are allowed.`);
    if (tokens.at('}')) depth--;
    const { text } = tokens.take();
    if (depth === 0) return words.join(' ');
    words.push(text);
  }
}
