/** Finds topics in streaming SQL: ksqlDB, Flink, RisingWave, Materialize and ClickHouse. */
import type { RecogniserInput } from '../recogniserInput.ts';
import type { NameOccurrence, RecogniserResult } from '../recogniserResult.ts';
import { findInlineConnectorTopics } from './connectors.ts';
import { deduplicateNames, parseNames, shiftOccurrence } from './names.ts';

export function findInSql({ text }: RecogniserInput): RecogniserResult {
  return { names: deduplicateNames(findSqlTopics(withoutComments(text))) };
}

/**
 * Finds the topics in SQL that may be embedded in other text, such as a command. Only a `--` at the start of
 * a line begins a comment.
 */
export function findSqlTopics(text: string): readonly NameOccurrence[] {
  if (!/kafka|connector/i.test(text)) return [];
  const code = text.replace(/^[ \t]*--[ \t].*/gm, (comment) => ' '.repeat(comment.length));
  return splitStatements(code).flatMap(({ statement, start }) => [
    ...findTopicValues(statement).flatMap((span) => parseNames({ ...span, start: span.start + start })),
    ...findInlineConnectorTopics(statement).map((name) => shiftOccurrence(name, start)),
  ]);
}

interface TopicValue {
  readonly value: string;
  readonly start: number;
}

interface TopicPattern {
  /** Group 1 is the text before the topic, and group 2 is the topic. */
  readonly pattern: RegExp;
  /** True if the pattern applies only with `connector = 'kafka'` in the same statement. */
  readonly needsConnector: boolean;
}

const topicPatterns: readonly TopicPattern[] = [
  // ksqlDB, and the jobs that load data from Kafka in StarRocks and Doris.
  { pattern: /(\bKAFKA_TOPIC["']?\s*=\s*["'])([^"']*)["']/gi, needsConnector: false },
  // ksqlDB's `PRINT`. Only upper case matches, as is usual in ksqlDB, because other languages have a
  // lower-case `print`.
  { pattern: /(\bPRINT\s+')([^']*)'/g, needsConnector: false },
  // Flink, RisingWave.
  {
    pattern: /(['"]?\b(?:topic|topics|properties\.topic|kafka\.topic)\b['"]?\s*=\s*')([^']*)'/gi,
    needsConnector: true,
  },
  // Materialize.
  {
    pattern: /(\bKAFKA\s+(?:CONNECTION|BROKER)\b[^()]{0,300}\([^()]*?\bTOPIC\s*=?\s*')([^']*)'/gi,
    needsConnector: false,
  },
  // ClickHouse.
  { pattern: /(\bkafka_topic_list\s*=\s*')([^']*)'/gi, needsConnector: false },
  { pattern: /(\bENGINE\s*=\s*Kafka\s*\(\s*'[^']*'\s*,\s*')([^']*)'/gi, needsConnector: false },
];

function findTopicValues(statement: string): readonly TopicValue[] {
  // `connector.class` indicates a Kafka Connect connector, whose topics are always Kafka topics.
  const [, classSuffix, connector] = /['"]?connector(\.class)?['"]?\s*=\s*'([^']*)'/i.exec(statement) ?? [];
  const isKafkaConnector =
    connector === undefined || classSuffix !== undefined || /kafka|redpanda/i.test(connector);
  return topicPatterns
    .filter(({ needsConnector }) => isKafkaConnector && (!needsConnector || connector !== undefined))
    .flatMap(({ pattern }) =>
      [...statement.matchAll(pattern)].map(({ 1: prefix = '', 2: value = '', index }) => ({
        value,
        start: index + prefix.length,
      })),
    );
}

function splitStatements(code: string): readonly { readonly statement: string; readonly start: number }[] {
  return [...code.matchAll(/(?:'[^']*'|[^;'])+/g)].map((match) => ({
    statement: match[0],
    start: match.index,
  }));
}

/** Replaces comments with spaces, which preserves the offsets. */
function withoutComments(text: string): string {
  return text.replace(/'[^'\n]*'|--[^\n]*|\/\*[\s\S]*?(?:\*\/|$)/g, (part) =>
    part.startsWith("'") ? part : part.replace(/[^\n]/g, ' '),
  );
}
