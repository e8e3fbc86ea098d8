/** Combines the requirements that several listeners have for one message. */
import type { PayloadSchema } from './declaredPayload.ts';

/** Returns `own` with the details that only `other` has. If they conflict, `own` wins. */
export function combineSchemas(own: PayloadSchema, other: PayloadSchema | undefined): PayloadSchema {
  if (other === undefined) return own;
  const isPlainText = own.type === 'string' && Object.keys(own).length === 1;
  if (isPlainText && isText(other)) return other;
  if (own.items !== undefined) return { ...own, items: combineSchemas(own.items, other.items) };
  if (own.properties === undefined) return own;
  const properties = new Map(Object.entries(own.properties));
  for (const [name, schema] of Object.entries(other.properties ?? {})) {
    const known = properties.get(name);
    if (known !== undefined) properties.set(name, combineSchemas(known, schema));
    // A class can reject a field that it does not declare.
    else if (own.additionalProperties === true && other.additionalProperties === true)
      properties.set(name, schema);
  }
  return { ...own, properties: Object.fromEntries(properties) };
}

function isText(schema: PayloadSchema): boolean {
  if (schema.anyOf !== undefined) return schema.anyOf.every(isText);
  return schema.enum?.every((value) => typeof value === 'string') ?? schema.type === 'string';
}
