/** What `broker` and `run` start a cluster with: ports, topics and schemas. */
import { PortInUseError } from '../server/portInUse.ts';
import type { KafkaServer } from '../server/server.ts';
import { UsageError } from '../server/usageError.ts';
import type { FirstSchema } from './firstSchemas.ts';

const mostBrokers = 9;
export const highestPort = 65_535;

export function parsePorts(port: string, brokers: string): readonly number[] {
  const count = whole(brokers, '--brokers', 1, mostBrokers);
  const first = whole(port, '--port', 0, highestPort - count + 1);
  return Array.from({ length: count }, (_, index) => (first === 0 ? 0 : first + index));
}

export function parseTopic(text: string): { readonly name: string; readonly partitions: number } {
  const [name = '', partitions = '3', ...more] = text.split(':');
  if (name === '' || more.length > 0) throw new UsageError(`--topic ${text}: expected name:partitions`);
  return { name, partitions: whole(partitions, `--topic ${text}`, 1, 10_000) };
}

export function parseSchema(text: string): FirstSchema {
  const [, subject, file] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (subject === undefined || file === undefined)
    throw new UsageError(`--schema ${text}: expected SUBJECT=FILE`);
  return { subject, file };
}

/**
 * @returns its URL, if one was asked for
 * @throws when its port is taken or a schema is refused; the cluster is closed then
 */
export async function prepareRegistry(
  server: KafkaServer,
  schemas: readonly FirstSchema[],
): Promise<string | undefined> {
  const { url, takenPort } = server.schemaRegistry ?? {};
  try {
    if (takenPort !== undefined) throw new PortInUseError(takenPort);
    if (url !== undefined && schemas.length > 0)
      await (await import('./firstSchemas.ts')).registerSchemas(url, schemas);
    return url;
  } catch (error) {
    await server.close();
    throw error;
  }
}

export function whole(text: string, option: string, least: number, most: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < least || value > most) {
    throw new UsageError(`${option}: expected a whole number from ${least} to ${most}, got ${text}`);
  }
  return value;
}
