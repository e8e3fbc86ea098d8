/**
 * Finds the topics that a service creates: with `kafka-topics`, with `rpk`, or through a variable of its
 * image.
 */

import { posix } from 'node:path';
import { parseArgs } from 'node:util';
import type { LocalizableText } from '../../../base/localizer.ts';
import { harmless } from './harmless.ts';
import { type Command, describeLongScript } from './listCommands.ts';
import type { ImportNotes } from './projectFolder.ts';
import type { ClassifiedService } from './serviceRoles.ts';
import { unknownText } from './variables.ts';

/** The values are not validated, and can contain unknown text. */
export interface TopicDeclaration {
  readonly name: string;
  readonly partitions: string | undefined;
  readonly replicationFactor: string | undefined;
  /** Each is `NAME=VALUE`. */
  readonly configs: readonly string[];
  readonly isConditional?: boolean | undefined;
}

const text = { type: 'string' } as const;
const texts = { type: 'string', multiple: true } as const;
const kafkaTopicsOptions = {
  topic: text,
  partitions: text,
  'replication-factor': text,
  config: texts,
  'bootstrap-server': text,
  'command-config': text,
  zookeeper: text,
};
const rpkOptions = {
  partitions: { ...text, short: 'p' },
  replicas: { ...text, short: 'r' },
  'topic-config': { ...texts, short: 'c' },
  'config-opt': { ...texts, short: 'X' },
  ...Object.fromEntries(
    'brokers config profile user password sasl-mechanism'.split(' ').map((name) => [name, text]),
  ),
};

/** `parseArgs` takes quadratic time, and overflows the stack on a huge group of short flags. */
const maxCommandLength = 32 * 1024;
const maxUnknownConfigs = 50;

/** Tools that change a cluster in ways that are not imported. */
const otherTools = /^kafka-(?:configs|acls|(?:\w+-)*console-producer)$/;

export function findTopics(service: ClassifiedService, notes: ImportNotes): readonly TopicDeclaration[] {
  const topics = [...parseCreateTopics(service)];
  const reportDuplicate = (tool: LocalizableText) => {
    if (service.role === undefined)
      notes.add((l10n) =>
        l10n.t(
          '{0}: {1} fails for a topic that Eddy has created, unless the script checks first.',
          service.name,
          tool(l10n),
        ),
      );
  };
  for (const command of service.commands) {
    if (command[0] === 'echo' || command[0] === 'printf') continue;
    const programs = listPrograms(command);
    const rpkCommand = programs.includes('rpk') ? command.join(' ') : '';
    const otherTool =
      programs.find((program) => otherTools.test(program)) ??
      /\b(?:topic (?:alter-config|add-partitions|produce)|cluster config set|acl)\b/.exec(rpkCommand)?.[0];
    const isTopicTool = programs.includes('kafka-topics') || rpkCommand.includes(' topic create');
    if (isTopicTool && command.join(' ').length > maxCommandLength) notes.add(describeLongScript(service));
    else if (programs.includes('kafka-topics') && command.includes('--create')) {
      topics.push(parseKafkaTopics(command));
      if (!command.includes('--if-not-exists'))
        reportDuplicate((l10n) => l10n.t('kafka-topics without --if-not-exists'));
      if (command.includes('--zookeeper') && service.role === undefined)
        notes.add((l10n) =>
          l10n.t('{0}: kafka-topics --zookeeper cannot reach Eddy. Use --bootstrap-server.', service.name),
        );
    } else if (rpkCommand.includes(' topic create')) {
      topics.push(...parseRpk(command));
      if (command[0] !== 'xargs' && !command.includes('--if-not-exists'))
        reportDuplicate(() => 'rpk topic create');
    } else if (otherTool !== undefined || (programs.includes('kafka-topics') && command.includes('--alter')))
      notes.add(describeOtherTool(service, otherTool ?? 'kafka-topics --alter'));
  }
  return mergeByName(topics);
}

function mergeByName(topics: readonly TopicDeclaration[]): readonly TopicDeclaration[] {
  const merged = new Map<string, TopicDeclaration>();
  for (const topic of topics) {
    const first = merged.get(topic.name);
    merged.set(topic.name, first === undefined ? topic : mergeDeclarations(first, topic));
  }
  return [...merged.values()];
}

/** Returns each word as a program name, because a tool can follow a wrapper such as `timeout` or `xargs`. */
export function listPrograms(command: Command): readonly string[] {
  // Scripts search for the tool, whose path differs between images.
  if (command[0] === unknownText && command.includes('--create') && command.includes('--topic'))
    return ['kafka-topics'];
  return command.map((word) => posix.basename(word).replace(/\.sh$/, ''));
}

/** The first command that runs creates the topic. If it can be either, only common values are known. */
function mergeDeclarations(first: TopicDeclaration, next: TopicDeclaration): TopicDeclaration {
  if (!first.isConditional) return first;
  const merge = (key: 'partitions' | 'replicationFactor') =>
    first[key] === next[key] ? first[key] : unknownText;
  const nextConfigs = new Set(next.configs);
  const configs = first.configs.filter((config) => nextConfigs.has(config));
  const common = new Set(configs);
  const differing = [...first.configs, ...next.configs].filter((config) => !common.has(config));
  const unknown = new Set(
    differing.slice(0, maxUnknownConfigs).map((config) => config.replace(/=.*/s, `=${unknownText}`)),
  );
  return {
    ...next,
    partitions: merge('partitions'),
    replicationFactor: merge('replicationFactor'),
    configs: [...configs, ...unknown],
  };
}

function describeOtherTool({ name, role }: ClassifiedService, tool: string): LocalizableText {
  if (role === undefined)
    return harmless((l10n) => l10n.t('{0}: the "{1}" command. It still runs in its container.', name, tool));
  return (l10n) =>
    l10n.t(
      '{0}: the "{1}" command no longer runs, because Eddy replaces the service. Move it to a service of its own, or add its result to the cluster file.',
      name,
      tool,
    );
}

function parseCreateTopics({
  environment,
  conventions,
  role,
}: ClassifiedService): readonly TopicDeclaration[] {
  if (role !== 'broker' || conventions.topicsVariable === undefined) return [];
  const separator = environment.get('KAFKA_CREATE_TOPICS_SEPARATOR')?.replace(/^\$'\\n'$/, '\n') || ',';
  const entries = environment.get(conventions.topicsVariable)?.split(separator) ?? [];
  return entries.flatMap((entry) => {
    const [name, partitions, replicationFactor, policy] = entry.trim().split(':');
    return name
      ? [{ name, partitions, replicationFactor, configs: policy ? [`cleanup.policy=${policy}`] : [] }]
      : [];
  });
}

function parseKafkaTopics(command: Command): TopicDeclaration {
  const args = command.slice(command.findIndex((word) => word.startsWith('--')));
  const { values, positionals } = parseArgs({ args, options: kafkaTopicsOptions, strict: false });
  // An unknown word can contain further configs.
  const unknownOptions = positionals.filter((word) => word === unknownText);
  return {
    name: typeof values.topic === 'string' ? values.topic : '',
    partitions: values.partitions?.toString(),
    replicationFactor: values['replication-factor']?.toString(),
    configs: [...(values.config?.map(String) ?? []), ...unknownOptions],
    isConditional: command.isConditional,
  };
}

function parseRpk(command: Command): readonly TopicDeclaration[] {
  const args = command.slice(command.indexOf('create') + 1);
  const { values, positionals } = parseArgs({ args, options: rpkOptions, strict: false });
  return positionals.map((name) => ({
    name,
    partitions: values.partitions?.toString(),
    replicationFactor: values.replicas?.toString(),
    configs: values['topic-config']?.map(String) ?? [],
    isConditional: command.isConditional,
  }));
}
