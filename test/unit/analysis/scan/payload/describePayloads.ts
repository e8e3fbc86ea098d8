/** Prints the payloads of a small project in a short notation, so that a test compares whole types. */
import type {
  DeclaredPart,
  PayloadSchema,
} from '../../../../../src/formats/messages/shape/declaredPayload.ts';
import { scanPayloads } from './scanPayloads.ts';

/** Returns one line per payload, such as `Order {id: uuid, note?: string} key: string`. */
export async function describePayloads(
  files: Readonly<Record<string, string>>,
  { topic = 'orders', role = 'reads' } = {},
): Promise<readonly string[]> {
  const payloads = (await scanPayloads(files, topic)).filter((payload) => payload.role === role);
  return payloads.map(({ typeName, value, key, headers, gaps }) =>
    [
      typeName,
      value ? describeSchema(value) : 'external',
      ...(key ? [describePart('key', key)] : []),
      ...headers.map((header) => describePart(`header ${header.name}`, header)),
      ...gaps.map(({ field, typeName: name, reason }) => `[${field}: ${name} ${reason}]`),
    ].join(' '),
  );
}

function describePart(name: string, { isRequired, schema }: DeclaredPart): string {
  return `${name}${isRequired ? '' : '?'}: ${describeSchema(schema)}`;
}

function describeSchema(schema: PayloadSchema): string {
  const limits = Object.entries(schema).filter(([keyword]) =>
    /^(?:min|max|exclusive|pattern|x-aliases)/.test(keyword),
  );
  return describeType(schema) + limits.map(([keyword, limit]) => ` ${keyword}=${limit}`).join('');
}

function describeType(schema: PayloadSchema): string {
  if (schema['x-unknown']) return 'unknown';
  if (Array.isArray(schema.enum))
    return schema.enum.map((value) => JSON.stringify(value).replaceAll('"', "'")).join('|');
  if (Array.isArray(schema.anyOf)) return schema.anyOf.map(describeSchema).join(' | ');
  if (schema.type === 'array') return `[${describeSchema(schema.items as PayloadSchema)}]`;
  if (schema.type !== 'object') return String(schema.format ?? schema.type ?? 'any');
  if (!schema.properties) return `map<${describeSchema(schema.additionalProperties as PayloadSchema)}>`;
  const fields = Object.entries(schema.properties as Record<string, PayloadSchema>).map(([name, field]) =>
    describePart(name, { isRequired: (schema.required as string[]).includes(name), schema: field }),
  );
  return `{${[...fields, ...(schema.additionalProperties ? ['…'] : [])].join(', ')}}`;
}
