/** Builds small Java and Kotlin projects, and prints the schemas of their payloads in a compact form. */
import type {
  DeclaredPayload,
  PayloadSchema,
} from '../../../../../../src/formats/messages/shape/declaredPayload.ts';
import { scanPayloads } from '../scanPayloads.ts';

export const resources = 'src/main/resources';
export const springJson = 'org.springframework.kafka.support.serializer.JsonDeserializer';
const imports = ['annotation.KafkaListener', 'core.KafkaTemplate'].map(
  (name) => `import org.springframework.kafka.${name}`,
);

/** Returns one file per declaration, in the package `shop`. */
export function java(...declarations: string[]): Record<string, string> {
  return Object.fromEntries(
    declarations.map((code) => [
      `src/main/java/shop/${/\b(?:class|record|interface|enum) (\w+)/.exec(code)?.[1]}.java`,
      `package shop; ${imports.join('; ')};\n${code}`,
    ]),
  );
}

export function kotlin(name: string, code: string): Record<string, string> {
  return { [`src/main/kotlin/shop/${name}.kt`]: `package shop\n${imports.join('\n')}\n${code}\n` };
}

export function listener(parameters: string, body = ''): string {
  return `class Orders {\n@KafkaListener(topics = "orders")\nvoid on(${parameters}) { ${body} } }`;
}

/** Returns each payload as `Order {id: uuid, items!: [string]}`, where `!` marks a required field. */
export async function scanShapes(files: Record<string, string>, topic?: string): Promise<readonly string[]> {
  return (await scanPayloads(files, topic)).map(formatPayload);
}

export function formatPayload({ typeName, value }: DeclaredPayload): string {
  return `${typeName} ${formatSchema(value)}`;
}

function formatSchema(schema: PayloadSchema | undefined): string {
  if (schema === undefined || schema['x-unknown']) return '?';
  if (schema.properties !== undefined) {
    const fields = Object.entries(schema.properties).map(
      ([name, field]) => `${name}${schema.required?.includes(name) ? '!' : ''}: ${formatSchema(field)}`,
    );
    return `{${fields.join(', ')}}`;
  }
  if (typeof schema.additionalProperties === 'object')
    return `{*: ${formatSchema(schema.additionalProperties)}}`;
  if (schema.contentSchema !== undefined) return `"${formatSchema(schema.contentSchema)}"`;
  if (schema.items !== undefined) return `[${formatSchema(schema.items)}]`;
  const options = schema.enum ?? schema.anyOf?.map(formatSchema);
  return options?.join('|') ?? schema['x-time-pattern'] ?? schema.format ?? schema.type ?? 'any';
}
