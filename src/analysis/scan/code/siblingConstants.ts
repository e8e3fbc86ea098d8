/**
 * Finds topic names that no code uses. If some constants of a class, enum or object are known topics, its
 * other constants may be topics too.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import { containsAny } from '../patterns.ts';
import type { Declaration, Expression, Program, StringLiteral } from './program.ts';

/** Matches constants that appear among topic names but are not topics. */
const nonTopicName = containsAny(
  {
    groups: /group/,
    nameParts: /prefix|suffix|base|pattern/,
    recordFields: /header|key$|_key_/,
    connection: /client|server/,
    settings: /separator|delimiter|config|property|format|env/,
    topicSettings: /policy|compression|encoding|reset|retention|strategy|mode|type$|count|factor|auto/,
    otherBrokers: /mqtt|amqp|rabbit|sns/,
  },
  'i',
);

/**
 * Matches `Topics`, `KafkaTopicNames` and `TOPIC_MAP`. It allows the number that `groupConstants` appends to
 * distinguish groups with the same name.
 */
const topicsGroup = /topic_?(?:s|names?|constants?|consts?|enum|types?|list|map)?(?: \d+)?$/i;

interface Constant {
  readonly name: string;
  readonly text: StringLiteral;
}

/** `isTopicAt` reports whether the literal that starts at an offset is already known to be a topic name. */
export function findSiblingConstants(
  { declarations, text: source }: Program,
  isTopicAt: (start: number) => boolean,
): readonly StringLiteral[] {
  const topLevelClasses = source.match(/^(?:\w+ )*(?:class|object|interface) \w+/gm) ?? [];
  const isTopicsFile = topLevelClasses.length === 1 && topLevelClasses[0].endsWith('Topics');
  return [...groupConstants([...declarations.values()].flat())].flatMap(([group, constants]) => {
    const knownTopics = constants.filter(({ text }) => isTopicAt(text.start));
    if (knownTopics.length === 0) return [];
    // A constant counts only if "topic" appears in its own name, in the name of its group, or in the name of
    // the enclosing class.
    const hasTopicInName = ({ name }: Constant): boolean =>
      topicsGroup.test(group) || /topic/i.test(name) || (isTopicsFile && group !== '');
    if (!knownTopics.some(hasTopicInName)) return [];
    // If all known topic names contain `.`, `_` or `-`, a value without these characters is probably not a
    // topic.
    const needsSeparator = knownTopics.every(({ text }) => /[._-]/.test(text.value));
    return constants
      .filter((constant) => hasTopicInName(constant) && !nonTopicName.test(constant.name))
      .map(({ text }) => text)
      .filter(({ value }) => validateTopicName(value) === undefined && /^[a-z].*[a-z\d]$/i.test(value))
      .filter(({ value }) => !needsSeparator || /[._-]/.test(value));
  });
}

/**
 * Groups constants by their class or object. For enum entries, each constructor argument position forms a
 * separate group.
 */
function groupConstants(declarations: readonly Declaration[]): ReadonlyMap<string, readonly Constant[]> {
  const groups = new Map<string, Constant[]>();
  const add = (group: string, name: string, value: Expression): void => {
    if (value.kind === 'text') addTo(groups, group, { name, text: value });
  };
  for (const { name, owner, type, value, from, parameter, isFunction, isAssignment } of declarations) {
    if (value === undefined || parameter !== undefined || isFunction === true || isAssignment === true)
      continue;
    if (value.kind === 'mapping')
      for (const entry of value.entries) add(`${name} ${value.offset}`, entry.key, entry.value);
    else if (value.kind === 'call' && owner !== undefined && type === owner)
      for (const [index, argument] of value.arguments.entries())
        add(`${owner} ${index}`, name, argument.value);
    else if (owner !== undefined || from === 0) add(owner ?? '', name, value);
  }
  return groups;
}
