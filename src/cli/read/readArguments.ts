/** Parses the arguments of the `read` command. */

import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { isPattern } from '../../base/text/wildcard.ts';
import type { ReadScope } from '../../client/consume/readPlan.ts';
import { parseReadPosition } from '../../client/consume/readPosition.ts';
import type { SelectionQuery } from '../../client/search/messageSelection.ts';
import { appendCorrection } from '../../formats/messages/filter/describeFilterWarning.ts';
import type { RecordTest } from '../../formats/messages/filter/filter.ts';
import { compileFilter, type MessageFilter } from '../../formats/messages/filter/filter.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { type ClusterArguments, parseClusterArguments } from '../common/clusterCommand.ts';
import { parseChoice } from '../common/formats.ts';
import { readDefinition } from '../definitions/readDefinitions.ts';
import { parseFormatOption, parseHeaderFormats } from './formatOptions.ts';

export interface ReadArguments extends ReadScope, SelectionQuery {
  readonly cluster: ClusterArguments;
  readonly follow: boolean;
  /** If true, the messages of open and aborted transactions are read too. */
  readonly uncommitted: boolean;
  /** If true, each message is printed with its history. */
  readonly deliveries: boolean;
  readonly latestPerKey: boolean;
  readonly format: 'text' | 'json' | 'csv';
  /** If true, messages are not decoded. */
  readonly raw: boolean;
  readonly schemas: Readonly<Record<RecordSide, SideOptions>>;
  readonly headerFormats: ReadonlyMap<string, string>;
}

interface SideOptions {
  readonly format: string | undefined;
  /** A file path, or a subject with an optional version. */
  readonly schema: string | undefined;
  readonly message: string | undefined;
}

const { options } = readDefinition;

/** @throws {UsageError} */
export function parseReadArguments(args: readonly string[], now: number): ReadArguments {
  const { values, positionals: topics } = parseClusterArguments(joinNegativeValues(args), options);
  if (topics.length === 0) throw new UsageError('read requires a topic, for example: read orders');
  const to = parseReadPosition(values.to, '--to', now);
  if (to.kind === 'newest' || to.kind === 'earliest')
    throw new UsageError(`--to ${values.to}: expected an offset or a time`);
  if (values.follow && to.kind !== 'latest') throw new UsageError('--follow cannot be combined with --to');
  if (values.follow && values['latest-per-key'])
    throw new UsageError('--follow cannot be combined with --latest-per-key');
  const formatOption = (['key-format', 'value-format', 'header-format'] as const).find(
    (name) => name in values,
  );
  if (values.raw && formatOption !== undefined)
    throw new UsageError(`--raw cannot be combined with --${formatOption}`);
  const parseSide = (side: RecordSide): SideOptions => {
    const format = values[`${side}-format`];
    if (format !== undefined) parseFormatOption(`--${side}-format`, format);
    return { format, schema: values[`${side}-schema`], message: values[`${side}-message`] };
  };
  const [key, otherKey] = new Set(values.key);
  if (otherKey !== undefined)
    throw new UsageError(`--key takes one key. For several keys, use --where 'key in ["A", "B"]'`);
  const where = joinConditions(values.where ?? []);
  const searches = (values.search ?? []).filter((text) => text.trim() !== '');
  return {
    cluster: values,
    topics,
    isMultiTopic: topics.length > 1 || topics.some(isPattern),
    from: parseReadPosition(values.from, '--from', now),
    to,
    partitions: values.partition && parsePartitions(values.partition.join()),
    tests: [
      ...compileTests(where, 'expression', '--where'),
      ...searches.flatMap((text) => compileTests(text, 'text', '--search')),
    ],
    key,
    where,
    search: searches[0],
    max: values.max === undefined ? Number.POSITIVE_INFINITY : parseCount('--max', values.max),
    follow: values.follow === true,
    uncommitted: values.uncommitted === true,
    deliveries: values.deliveries === true,
    latestPerKey: values['latest-per-key'] === true,
    format: parseChoice('--format', values.format, options.format),
    raw: values.raw === true,
    schemas: { key: parseSide('key'), value: parseSide('value') },
    headerFormats: parseHeaderFormats(values['header-format'] ?? []),
  };
}

/** Rewrites `--from -10m` as `--from=-10m`. Otherwise Node.js parses the value as another option. */
export function joinNegativeValues(args: readonly string[]): readonly string[] {
  const result: string[] = [];
  for (const [index, argument] of args.entries()) {
    const previous = args[index - 1];
    const isNegativePosition =
      ['--from', '--to', '--shift'].includes(previous ?? '') && /^-\d/.test(argument);
    if (isNegativePosition) result[result.length - 1] = `${previous}=${argument}`;
    else result.push(argument);
  }
  return result;
}

/** @throws {UsageError} */
export function parsePartitions(text: string): ReadonlySet<number> {
  const partitions = text.split(',').flatMap((part) => {
    const [, first, last = first] = /^\s*(\d{1,6})(?:-(\d{1,6}))?\s*$/.exec(part) ?? [];
    const length = Number(last) - Number(first) + 1;
    if (first === undefined || length < 1)
      throw new UsageError(`--partition ${text}: expected numbers and ranges, such as 0,2-3`);
    return Array.from({ length }, (_, index) => Number(first) + index);
  });
  return new Set(partitions);
}

/** @throws {UsageError} */
export function parseCount(option: string, text: string): number {
  if (/^[1-9]\d{0,14}$/.test(text)) return Number(text);
  throw new UsageError(`${option} ${text}: expected 1 or a higher whole number`);
}

/** @throws {UsageError} */
function joinConditions(texts: readonly string[]): string | undefined {
  const conditions = texts.filter((text) => text.trim() !== '');
  if (conditions.length <= 1) return conditions[0];
  // An error names the option that has it.
  for (const text of conditions) compileTests(text, 'expression', '--where');
  // A comment lasts until the end of its line.
  return conditions.map((text) => (text.includes('//') ? `(${text}\n)` : `(${text})`)).join(' && ');
}

function compileTests(
  text: string | undefined,
  mode: MessageFilter['mode'],
  option: string,
): readonly RecordTest[] {
  if (text === undefined) return [];
  const compiled = compileFilter({ text, mode, matchCase: false });
  if ('error' in compiled) {
    const { kind, detail } = compiled.error;
    const reason = kind === 'result' ? `the result must be true or false, but its type is ${detail}` : detail;
    throw new UsageError(`${option} ${text}: ${appendCorrection(reason, compiled.error, englishLocalizer)}`);
  }
  return compiled.test === undefined ? [] : [compiled.test];
}
