/**
 * Extracts topic names that are only part of an argument, such as a URI, a JSON string or a command line. See
 * `LibraryRule.extract`.
 */
import { isTuningKey } from '../text/topicKeys.ts';
import { type Expression, expressionText, type StringLiteral } from './program.ts';
import type { ValueLookup } from './resolve/openFile.ts';

export type TopicExtractor = (args: readonly Expression[], values: ValueLookup) => readonly Expression[];

/**
 * Extracts the topics from Camel's `"kafka:orders?brokers=…"` or `"kafka:" + ORDERS + "?brokers=" + brokers`.
 */
export const fromCamelUri: TopicExtractor = (args, values) =>
  args.flatMap((address): readonly Expression[] => {
    const parts = flattenParts(address);
    const [first = address, topic, options] = parts;
    if (parts.some((part) => expressionText(part).includes('topicIsPattern=true'))) return [];
    if (topic === undefined)
      return findMatches(first, /(?<=^kafka:(?:\/\/)?)[\w.,-]+(?=$|\?(?!.*topicIsPattern=true))/g, values);
    if (expressionText(first) !== 'kafka:')
      return findMatches(first, /(?<=^kafka:(?:\/\/)?)[\w.,-]+(?=\?)/g, values);
    return options === undefined || expressionText(options).startsWith('?') ? [topic] : [];
  });

/** Extracts the topics from Spark's `{"orders": [0, 1]}`. */
export const fromSparkAssignment: TopicExtractor = (args, values) =>
  args.flatMap((json) => findMatches(json, /(?<=")[\w.-]+(?="\s*:\s*\[)/g, values));

/** Returns the argument after `"--topic"`. */
export const afterTopicOption: TopicExtractor = (args) =>
  args.flatMap((word, index) => (expressionText(word) === '--topic' ? args.slice(index + 1, index + 2) : []));

/** Converts a regular expression to an unknown name that keeps the expression's first literal word. */
export const fromTopicPattern: TopicExtractor = (patterns, values) =>
  patterns.map((pattern) => {
    const [text] = values.resolveStrings(pattern);
    if (text === undefined || text.value.includes('|')) return { kind: 'unknown' };
    const word = /^(?:\^|\.[*+]|\\+\.)*([\w-]+)(?![?*{])/.exec(text.value)?.[1] ?? '';
    return { kind: 'concatenation', parts: [{ ...text, value: word }, { kind: 'unknown' }] };
  });

/** Returns `record.topic` for a record that is not an object literal, such as a parameter. */
export const fromOpaqueRecord: TopicExtractor = (args, values) =>
  args
    .filter((record) => !values.resolveElements(record).some(({ kind }) => kind === 'mapping'))
    .map((object) => ({
      kind: 'member',
      object,
      name: 'topic',
      offset: 'offset' in object ? object.offset : 0,
    }));

/** Unwraps Camel's `constant("orders")`. Other arguments are returned unchanged. */
export const fromCamelConstant: TopicExtractor = (args) =>
  args.flatMap((argument) =>
    argument.kind === 'call' && expressionText(argument.callee) === 'constant'
      ? argument.arguments.map(({ value }) => value)
      : [argument],
  );

/**
 * Returns the first argument if a later one mentions Kafka: `default="orders", help="Kafka topic to read"`.
 */
export const ifHelpMentionsKafka: TopicExtractor = ([value, ...help]) =>
  value !== undefined && help.some((text) => /\bkafka\b/i.test(expressionText(text))) ? [value] : [];

/**
 * Extracts the topics from Spring test properties: `"kafka.topics.paid=orders"` or
 * `"kafka.topics.paid=" + ORDERS`.
 */
export const fromTestProperties: TopicExtractor = (args, values) =>
  args
    .flatMap((list) => (list.kind === 'sequence' ? list.items : [list]))
    .flatMap((property): readonly Expression[] => {
      const [first = property, ...rest] = flattenParts(property);
      const key = expressionText(first).split('=')[0] ?? '';
      if (
        !/topic|destination$/i.test(key) ||
        !/kafka|cloud\.stream/i.test(key) ||
        isTuningKey(key.replace(/.*\./, ''))
      )
        return [];
      if (rest.length === 0) return findMatches(first, /(?<==\s?)(?!(?:true|false)$)[\w.-]+$/g, values);
      return rest.length === 1 && expressionText(first).endsWith('=') ? rest : [];
    });

/** A variable that holds topic names: `KAFKA_CREATE_TOPICS`, `KAFKA_ORDERS_TOPIC`, `KAFKA_TOPIC_NAME`. */
const topicVariable = /^(?!.*_(?:AUTO|ENABLE|ALLOW)_)\w*KAFKA_(?:\w+_)?TOPICS?(?:_NAMES?)?$/;

/**
 * Extracts the topics from `("KAFKA_TOPIC", "orders")` or
 * `({ KAFKA_CREATE_TOPICS: "orders:1:1,payments:3:1" })`.
 */
export const fromEnvironment: TopicExtractor = ([first, second], values) => {
  if (first === undefined) return [];
  const variables =
    second === undefined
      ? values.resolve(first).flatMap((value) => (value.kind === 'mapping' ? value.entries : []))
      : [{ key: expressionText(first), value: second }];
  return variables
    .filter(({ key }) => topicVariable.test(key))
    .flatMap(({ value }) => findMatches(value, /(?<=^|, ?)(?!(?:true|false)$)[\w.-]+(?=$|,|:\d)/g, values));
};

function flattenParts(expression: Expression): readonly Expression[] {
  return expression.kind === 'concatenation' ? expression.parts.flatMap(flattenParts) : [expression];
}

/**
 * Returns the matches of a pattern in the string values of an expression. Searches only strings that are a
 * single literal in this file, because the source position of a match in any other string is unknown.
 */
function findMatches(expression: Expression, pattern: RegExp, values: ValueLookup): readonly StringLiteral[] {
  return values
    .resolveStrings(expression)
    .filter(({ value, start, end, origin }) => origin === undefined && end - start === value.length)
    .flatMap((text) =>
      [...text.value.matchAll(pattern)].map(({ 0: value, index }) => {
        const start = text.start + index;
        return { ...text, value, start, end: start + value.length };
      }),
    );
}
