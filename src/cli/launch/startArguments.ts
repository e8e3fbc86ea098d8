/** Parses the cluster options that `broker`, `run` and `exec` share. */

import { UsageError } from '../../base/errors.ts';
import type { OptionValues } from '../../base/process/optionTable.ts';
import { validateBrokerConfig } from '../../cluster/server/validateConfigs.ts';
import type { ExplicitOptions, ExplicitTopic } from '../../services/project/mergeServerOptions.ts';
import type { startOptions } from '../definitions/execDefinition.ts';
import type { InitialSchema } from './initialSchemas.ts';

const maxBrokers = 9;
const maxPort = 65_535;
const minLimitMebibytes = 16;
const maxLimitMebibytes = 1_048_576;

export type FileArguments = Pick<StartArguments, 'file' | 'no-file'>;
export type StartArguments = OptionValues<typeof startOptions>;

/**
 * @param isStored true for a cluster with a data directory, which cannot work without files
 * @throws {UsageError}
 */
export function parseStartArguments(
  {
    port,
    brokers,
    topic = [],
    set = [],
    'memory-limit': memoryLimit,
    'disk-limit': diskLimit,
    'fast-rejoin': fastRejoin,
    'no-process-lookup': skipsProcessLookup,
  }: StartArguments,
  isStored = false,
): ExplicitOptions {
  const count = brokers === undefined ? undefined : parseIntegerOption(brokers, '--brokers', 1, maxBrokers);
  return {
    brokers: count,
    port: parsePort(port, '--port', count),
    topics: topic.map(parseTopic),
    configs: Object.fromEntries(set.map(parseConfig)),
    memoryLimitMebibytes: parseLimit(memoryLimit, '--memory-limit'),
    diskLimitMebibytes: diskLimit === '0' && !isStored ? 0 : parseLimit(diskLimit, '--disk-limit'),
    ...(fastRejoin !== undefined && { fastRejoin }),
    ...(skipsProcessLookup && { processLookup: false }),
  };
}

/** @param count the number of consecutive ports that are needed */
export function parsePort(text: string | undefined, option: string, count = 1): number | undefined {
  return text === undefined ? undefined : parseIntegerOption(text, option, 0, maxPort - count + 1);
}

function parseLimit(text: string | undefined, option: string): number | undefined {
  if (text === undefined) return undefined;
  return parseIntegerOption(text, option, minLimitMebibytes, maxLimitMebibytes);
}

function parseTopic(text: string): ExplicitTopic {
  const [name = '', partitions, ...extra] = text.split(':');
  if (name === '' || extra.length > 0) throw new UsageError(`--topic ${text}: expected name:partitions`);
  if (partitions === undefined) return { name };
  return { name, partitions: parseIntegerOption(partitions, `--topic ${text}`, 1, 10_000) };
}

function parseConfig(text: string): readonly [string, string] {
  const [, name, value] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  if (name === undefined || value === undefined) throw new UsageError(`--set ${text}: expected NAME=VALUE`);
  const reason = validateBrokerConfig(name, value);
  if (reason !== undefined) throw new UsageError(`--set: ${reason}`);
  return [name, value];
}

export function parseSchema(text: string): InitialSchema {
  const [, subject, file] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (subject === undefined || file === undefined)
    throw new UsageError(`--schema ${text}: expected SUBJECT=FILE`);
  return { subject, file };
}

export function parseIntegerOption(text: string, option: string, min: number, max: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < min || value > max) {
    throw new UsageError(`${option}: expected a whole number from ${min} to ${max}, got ${text}`);
  }
  return value;
}
