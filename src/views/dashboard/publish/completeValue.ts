/** Completes the value of the Publish form with the topic's fields, their values and template functions. */
import { completeJsonText } from '../../../formats/kafkaFile/service/completeFields.ts';
import { completeFunctions } from '../../../formats/kafkaFile/service/completeTemplate.ts';
import { templateAt } from '../../../formats/kafkaFile/service/cursorContext.ts';
import { inferFields } from '../../../formats/kafkaFile/service/looseJson.ts';
import type { CompletionSuggestion } from '../../../formats/kafkaFile/service/suggestion.ts';
import type { TemplateFunctions } from '../../../formats/kafkaFile/template.ts';
import type { PayloadSchema } from '../../../formats/messages/shape/declaredPayload.ts';
import type { Schema, SchemaField } from '../../../formats/schema/schema.ts';

export interface CompletionSources {
  /** The types that the code declares for the value. */
  readonly types: readonly PayloadSchema[];
  /** The values of recent and saved messages. */
  readonly samples: readonly string[];
  readonly now: number;
  /** Loads the schema that encodes the value. If there is one, it is the only source of fields. */
  loadSchema(): Promise<Pick<Schema, 'fieldsAt'> | undefined>;
  loadTemplates(): Promise<TemplateFunctions>;
}

const maxSuggestions = 1_000;

export async function completeValue(
  text: string,
  offset: number,
  sources: CompletionSources,
): Promise<readonly CompletionSuggestion[]> {
  if (offset > text.length) return [];
  const value = { text, start: 0, end: text.length };
  const template = templateAt(value, offset);
  if (template !== undefined) {
    const functions = await sources.loadTemplates();
    return completeFunctions({ line: value, part: template.part }, { functions, now: sources.now });
  }
  const schema = await sources.loadSchema();
  const fieldsAt = (path: readonly string[]): readonly SchemaField[] =>
    schema?.fieldsAt(path) ?? [
      ...sources.types.flatMap((type) => listDeclaredFields(type, path)),
      ...inferFields(sources.samples, path),
    ];
  const suggestions = new Map<string, CompletionSuggestion>();
  for (const suggestion of completeJsonText({ part: value, offset }, fieldsAt, schema !== undefined)) {
    if (!suggestions.has(suggestion.label)) suggestions.set(suggestion.label, suggestion);
  }
  return [...suggestions.values()].slice(0, maxSuggestions);
}

function listDeclaredFields(
  type: PayloadSchema,
  [parent, ...rest]: readonly string[],
): readonly SchemaField[] {
  const properties = listVariants(type).flatMap((variant) => Object.entries(variant.properties ?? {}));
  if (parent !== undefined)
    return properties
      .filter(([name]) => name === parent)
      .flatMap(([, child]) => listDeclaredFields(child, rest));
  return properties.map(([name, child]) => ({
    name,
    type: child.title ?? child.type ?? '',
    symbols: listVariants(child)
      .flatMap((variant) => variant.enum ?? [])
      .filter((symbol) => typeof symbol === 'string'),
  }));
}

/** Resolves unions and arrays, because a path has no array indexes. */
function listVariants(type: PayloadSchema): readonly PayloadSchema[] {
  if (type.items !== undefined) return listVariants(type.items);
  return type.anyOf?.flatMap(listVariants) ?? [type];
}
