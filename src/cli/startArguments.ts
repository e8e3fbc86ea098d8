/** Parses the cluster options that `broker` and `run` share: ports, topics and schemas. */
import { PortInUseError } from '../server/portInUse.ts';
import type { KafkaServer } from '../server/server.ts';
import { UsageError } from '../server/usageError.ts';
import type { InitialSchema } from './initialSchemas.ts';

const maxBrokers = 9;
export const maxPort = 65_535;

export function parsePorts(port: string, brokers: string): readonly number[] {
  const count = parseIntegerOption(brokers, '--brokers', 1, maxBrokers);
  const first = parseIntegerOption(port, '--port', 0, maxPort - count + 1);
  return Array.from({ length: count }, (_, index) => (first === 0 ? 0 : first + index));
}

export function parseTopic(text: string): { readonly name: string; readonly partitions: number } {
  const [name = '', partitions = '3', ...extra] = text.split(':');
  if (name === '' || extra.length > 0) throw new UsageError(`--topic ${text}: expected name:partitions`);
  return { name, partitions: parseIntegerOption(partitions, `--topic ${text}`, 1, 10_000) };
}

export function parseSchema(text: string): InitialSchema {
  const [, subject, file] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (subject === undefined || file === undefined)
    throw new UsageError(`--schema ${text}: expected SUBJECT=FILE`);
  return { subject, file };
}

/**
 * Registers the initial schemas.
 * @returns the registry's URL, or undefined if the registry is off
 * @throws if the port is in use or a schema is rejected. The cluster is closed first.
 */
export async function prepareRegistry(
  server: KafkaServer,
  schemas: readonly InitialSchema[],
): Promise<string | undefined> {
  const { url, takenPort } = server.schemaRegistry ?? {};
  try {
    if (takenPort !== undefined) throw new PortInUseError(takenPort);
    if (url !== undefined && schemas.length > 0)
      await (await import('./initialSchemas.ts')).registerSchemas(url, schemas);
    return url;
  } catch (error) {
    await server.close();
    throw error;
  }
}

export function parseIntegerOption(text: string, option: string, min: number, max: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < min || value > max) {
    throw new UsageError(`${option}: expected a whole number from ${min} to ${max}, got ${text}`);
  }
  return value;
}
