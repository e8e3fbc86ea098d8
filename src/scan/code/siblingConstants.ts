/**
 * Finds unused topic names: the other constants in a class, enum or object that contains known topic names.
 */

import { addTo } from '../../base/multimap.ts';
import { validateTopicName } from '../../naming/validity.ts';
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
 * Matches `Topics`, `KafkaTopicNames` and `TOPIC_MAP`. A number after the name distinguishes groups of the
 * same name.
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
    // The group, the class around it or each constant must have "topic" in its name.
    const hasTopicInName = ({ name }: Constant): boolean =>
      topicsGroup.test(group) || /topic/i.test(name) || (isTopicsFile && group !== '');
    if (!knownTopics.some(hasTopicInName)) return [];
    // If all known names have a separator, a value without one is probably not a topic.
    const needsSeparator = knownTopics.every(({ text }) => /[._-]/.test(text.value));
    return constants
      .filter((constant) => hasTopicInName(constant) && !nonTopicName.test(constant.name))
      .map(({ text }) => text)
      .filter(({ value }) => validateTopicName(value) === undefined && /^[a-z].*[a-z\d]$/i.test(value))
      .filter(({ value }) => !needsSeparator || /[._-]/.test(value));
  });
}

/**
 * Groups constants by their class or object. Each constructor argument of enum entries is a group of its own.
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
