/**
 * Distinguishes configuration keys whose value is a topic name from other keys that contain "topic", such as
 * `topic.partitions`.
 */

/**
 * Returns true for keys such as `topic`, `topics`, `order-topic`, `TopicName`, `inputTopics` and `topic2`.
 */
export function isTopicKey(key: string): boolean {
  return /(?:^|[-_a-z])topics?(?:[-_]?(?:names?|list))?(?:[-_]?\d{1,3})?$/i.test(key) && !actionKey.test(key);
}

/**
 * Matches keys that describe an action and hold no topic name, such as the flag `auto-create-topics` or the
 * job `create-topic`. It does not match `order-create-topic`, which holds a topic.
 */
const actionKey =
  /(?:create|missing|delete)[-_]?topics$|(?:^|auto|allow|kafka|init)[-_]?(?:create|missing|delete)[-_]?topic$/i;

/** Returns true for `topic-orders: shop.orders`, where "topic" comes first in the key. */
export function isTopicPrefixKey(key: string, value: string): boolean {
  const words = splitKeyWords(key);
  const remainingWords = words.slice(words[0] === 'kafka' ? 2 : 1).filter((word) => word !== 'name');
  if (!/^(?:kafka )?topics? /.test(words.join(' '))) return false;
  // `topic.replacement` is the target topic of Debezium's router. It appears here if an application registers
  // the connector itself.
  if (remainingWords.join() === 'replacement') return true;
  const remainingKey = remainingWords.join('-');
  return (
    !isTuningSetting(remainingKey, value) &&
    (directionWord.test(remainingKey) || repeatsKey(remainingKey, value))
  );
}

const directionWord =
  /^(?:to-)?(?:in|out|input|output|source|sink|target|consumer?|producer?|publish|subscribe|read|write|dl[qt]|dead-letter)$/;

/**
 * Returns true for a dead-letter topic setting such as `dlq: orders.dlq`. Such a key may also hold a mode or
 * a suffix, so the value must look like the name of a dead-letter topic.
 */
export function isDeadLetterKey(key: string, value: string): boolean {
  return (
    /(?:^|[-_])(?:dl[qt]|dead[-_]?letter(?:[-_]?queue)?)(?:[-_]?name)?$/i.test(key) &&
    /^(?:\$\{[\w.-]+:-?)?[a-z\d]/i.test(value) &&
    splitValueWords(value).length > 1 &&
    splitValueWords(value).some((word) => /^(?:dl[qt]|dead)/.test(word))
  );
}

/** Returns true for the key that holds the name among the settings of a topic. */
export function isNameKey(key: string): boolean {
  return /^(?:name|topic|topic[-_]?name)$/i.test(key);
}

/** Returns true for a partition, replication or retention setting, which indicates a Kafka topic. */
export function isSizeKey(key: string): boolean {
  return /^(?:partitions?|num[-_.]?partitions|partition[-_]?count|replica\w*|replication[-_.]?factor|cleanup\.policy|retention\.ms)$/i.test(
    key,
  );
}

/** Words that mark a key as a topic setting and not a topic name, as in `topic.partitions`. */
const tuningWords = new Set(
  [
    'partition partitions replica replicas replication retention count size enable enabled auto create',
    'config policy ms bytes prefix suffix pattern regex',
    'title color colour format class serializer deserializer serde',
    'group interval timeout min max factor',
    'description type schema field strategy key delay attempts backoff',
    'path model host port url arn reset',
    'bootstrap servers brokers username password protocol mechanism',
    'shape ref arg help doc documentation example examples',
  ].flatMap((words) => words.split(' ')),
);

export function isTuningKey(key: string): boolean {
  return splitKeyWords(key).some((word) => tuningWords.has(word));
}

/**
 * A key that ends in one of these words never holds a topic name, even if its value repeats the key:
 * `consumer-group: consumer-group`.
 */
const attributeWord =
  /^(?:prefix|suffix|pattern|regex|group|id|class|(?:de)?serializer|serde|strategy|host|url|path)$/;
/** Words from `tuningWords` that can also be the whole key of a topic name: `create: order-create`. */
const eventWord = /^(?:create|reset|count|min|max|delay|timeout|config|policy|description)$/;

/** Values of Kafka's own settings. */
const settingValue = /^(?:gzip|snappy|lz4|zstd|uncompressed|compact|delete|earliest|latest|all)$/;

/**
 * Like `isTuningKey`, but also considers the value. A key with a word such as "reset" or "max" holds a topic
 * name if the value repeats the words of the key: `password-reset: user.password-reset`.
 */
export function isTuningSetting(key: string, value: string): boolean {
  if ((key !== '' && settingValue.test(value)) || /client[-_]?id$/i.test(key)) return true;
  if (!isTuningKey(key)) return false;
  const words = splitKeyWords(key).filter((word) => !/^(?:names?|kafka)$/.test(word));
  const last = words.at(-1) ?? '';
  if (words.length === 1 ? !eventWord.test(last) : attributeWord.test(last)) return true;
  const valueWords = splitValueWords(value);
  return valueWords.length < 2 || !words.every((word) => hasStem(valueWords, word));
}

/**
 * Returns true if the value contains a word of its key, as the names of topics usually do:
 * `orders: shop.order.v1`.
 */
export function repeatsKey(key: string, value: string): boolean {
  const valueWords = splitValueWords(value);
  return splitKeyWords(key).some((word) => word.length > 2 && hasStem(valueWords, word));
}

/** Splits a key into lower-case words. `readTopic`, `READ_TOPIC` and `read-topic` give the same result. */
export function splitKeyWords(key: string): readonly string[] {
  return key
    .replace(/([a-z0-9])(?=[A-Z])/g, '$1 ')
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== '');
}

/**
 * The maximum length of a Kafka topic name. Values are truncated to it, so that comparing their words is
 * cheap.
 */
const maxNameLength = 249;

/**
 * Splits a value into words. In `${NAME:default}`, it skips `NAME`, because that name repeats the key even in
 * settings that are not topics.
 */
function splitValueWords(value: string): readonly string[] {
  return splitKeyWords(value.replace(/^\$\{[\w.-]*/, '').slice(0, maxNameLength));
}

function hasStem(words: readonly string[], word: string): boolean {
  const stem = word.length > 4 ? word.replace(/(?:ed|e|s)$/, '') : word;
  return words.some((candidate) => candidate.startsWith(stem));
}
