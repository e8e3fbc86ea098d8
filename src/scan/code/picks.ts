/**
 * Names that are only a part of what a call is given: of an address, of JSON, of a command. See `Rule.pick`.
 */
import { isTuning } from '../text/topicKeys.ts';
import { type Expression, said, type Text } from './program.ts';
import type { Values } from './values.ts';

export type Picker = (given: readonly Expression[], values: Values) => readonly Expression[];

/** Camel's `"kafka:orders?brokers=…"`, also as `"kafka:" + ORDERS + "?brokers=" + brokers`. */
export const inAddress: Picker = (given, values) =>
  given.flatMap((address): readonly Expression[] => {
    const parts = partsOf(address);
    const [first = address, topic, options] = parts;
    if (parts.some((part) => said(part).includes('topicIsPattern=true'))) return [];
    if (topic === undefined)
      return matchesIn(first, /(?<=^kafka:(?:\/\/)?)[\w.,-]+(?=$|\?(?!.*topicIsPattern=true))/g, values);
    if (said(first) !== 'kafka:') return matchesIn(first, /(?<=^kafka:(?:\/\/)?)[\w.,-]+(?=\?)/g, values);
    return options === undefined || said(options).startsWith('?') ? [topic] : [];
  });

/** Spark's `{"orders": [0, 1]}`. */
export const inAssignment: Picker = (given, values) =>
  given.flatMap((json) => matchesIn(json, /(?<=")[\w.-]+(?="\s*:\s*\[)/g, values));

/** `"--topic", "orders"` */
export const afterTopicOption: Picker = (given) =>
  given.flatMap((word, index) => (said(word) === '--topic' ? given.slice(index + 1, index + 2) : []));

/** Camel's `constant("orders")`, or the name alone. */
export const inConstant: Picker = (given) =>
  given.flatMap((one) =>
    one.kind === 'call' && said(one.callee) === 'constant' ? one.arguments.map(({ value }) => value) : [one],
  );

/** The first argument, if a later one mentions Kafka: `default="orders", help="Kafka topic to read"`. */
export const ifHelpMentionsKafka: Picker = ([value, ...help]) =>
  value !== undefined && help.some((text) => /\bkafka\b/i.test(said(text))) ? [value] : [];

/** Spring's test properties: `"kafka.topics.paid=orders"` and `"kafka.topics.paid=" + ORDERS`. */
export const inProperties: Picker = (given, values) =>
  given
    .flatMap((list) => (list.kind === 'sequence' ? list.items : [list]))
    .flatMap((property): readonly Expression[] => {
      const [first = property, ...rest] = partsOf(property);
      const key = said(first).split('=')[0] ?? '';
      if (
        !/topic|destination$/i.test(key) ||
        !/kafka|cloud\.stream/i.test(key) ||
        isTuning(key.replace(/.*\./, ''))
      )
        return [];
      if (rest.length === 0) return matchesIn(first, /(?<==\s?)(?!(?:true|false)$)[\w.-]+$/g, values);
      return rest.length === 1 && said(first).endsWith('=') ? rest : [];
    });

/** A variable that holds topic names: `KAFKA_CREATE_TOPICS`, `KAFKA_ORDERS_TOPIC`, `KAFKA_TOPIC_NAME`. */
const topicVariable = /^(?!.*_(?:AUTO|ENABLE|ALLOW)_)\w*KAFKA_(?:\w+_)?TOPICS?(?:_NAMES?)?$/;

/** `("KAFKA_TOPIC", "orders")` or `({ KAFKA_CREATE_TOPICS: "orders:1:1,payments:3:1" })`. */
export const inEnvironment: Picker = ([first, second], values) => {
  if (first === undefined) return [];
  const variables =
    second === undefined
      ? values.resolve(first).flatMap((value) => (value.kind === 'mapping' ? value.entries : []))
      : [{ key: said(first), value: second }];
  return variables
    .filter(({ key }) => topicVariable.test(key))
    .flatMap(({ value }) => matchesIn(value, /(?<=^|, ?)(?!(?:true|false)$)[\w.-]+(?=$|,|:\d)/g, values));
};

function partsOf(expression: Expression): readonly Expression[] {
  return expression.kind === 'joined' ? expression.parts.flatMap(partsOf) : [expression];
}

/** Only in literals that this file writes in one piece: of others the place of a part is unknown. */
function matchesIn(expression: Expression, pattern: RegExp, values: Values): readonly Text[] {
  return values
    .texts(expression)
    .filter(({ value, start, end, elsewhere }) => elsewhere === undefined && end - start === value.length)
    .flatMap((text) =>
      [...text.value.matchAll(pattern)].map(({ 0: value, index }) => {
        const start = text.start + index;
        return { ...text, value, start, end: start + value.length };
      }),
    );
}
