/** Parses the arguments of the `trace` command. */

import { UsageError } from '../../base/errors.ts';
import { maxTraceValueLength, type TraceOrigin, type TraceRequest } from '../../client/trace/traceValue.ts';
import { type ClusterArguments, parseClusterArguments } from '../common/clusterCommand.ts';
import { parseChoice } from '../common/formats.ts';
import { traceDefinition } from '../definitions/readDefinitions.ts';
import { parseCount } from '../read/readArguments.ts';

export interface TraceArguments {
  readonly cluster: ClusterArguments;
  readonly request: TraceRequest;
  readonly maxMessages: number | undefined;
  /** If true, each message is printed with its history. */
  readonly deliveries: boolean;
  readonly format: 'text' | 'json';
}

const { options } = traceDefinition;

/** @throws {UsageError} */
export function parseTraceArguments(args: readonly string[]): TraceArguments {
  const { values, positionals } = parseClusterArguments(args, options);
  const [value, ...extra] = positionals;
  if (!value) throw new UsageError('trace requires a value, for example: trace 13 --key');
  if (extra.length > 0)
    throw new UsageError(`trace takes one value; unexpected: ${extra.join(' ')}. Select topics with --topic`);
  if (value.length > maxTraceValueLength)
    throw new UsageError(`the value is too long: the limit is ${maxTraceValueLength} characters`);
  const { key, header, field, 'origin-topic': originTopic, 'max-scan': maxScan } = values;
  if (header === '' || field === '') throw new UsageError('--header and --field require a name');
  const origins: readonly TraceOrigin[] = [
    ...(key ? [{ kind: 'key' } as const] : []),
    ...(header ? [{ kind: 'header', name: header } as const] : []),
    ...(field ? [{ kind: 'field', path: field.match(/[^.[\]"*]+/g) ?? [] } as const] : []),
  ];
  if (origins.length > 1) throw new UsageError('use only one of --key, --header and --field');
  if (originTopic !== undefined && origins.length === 0)
    throw new UsageError('--origin-topic requires --key, --header or --field');
  return {
    cluster: values,
    request: { value, origin: origins[0], originTopic, topics: values.topic },
    maxMessages: maxScan === undefined ? undefined : parseCount('--max-scan', maxScan),
    deliveries: values.deliveries === true,
    format: parseChoice('--format', values.format, options.format),
  };
}
