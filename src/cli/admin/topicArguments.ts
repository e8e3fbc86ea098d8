/** Parses the arguments of the `topic` command. */
import { UsageError } from '../../base/errors.ts';
import { type ClusterArguments, parseClusterArguments } from '../common/clusterCommand.ts';
import { parseChoice } from '../common/formats.ts';
import { topicDefinition } from '../definitions/adminDefinitions.ts';
import { type OutputFormat, parseCount, selectSubcommand } from './subcommands.ts';

const subcommands = {
  create: { action: 'create', operands: ['NAME'], options: ['partitions', 'replication-factor', 'set'] },
  describe: { action: 'describe', operands: ['NAME'], options: ['all'] },
  alter: { action: 'alter', operands: ['NAME'], options: ['partitions', 'set', 'unset', 'yes'] },
  purge: { action: 'purge', operands: ['NAME'], options: ['yes'] },
  delete: { action: 'delete', operands: ['NAME'], options: ['yes'] },
} as const;

/** The limits of the protocol's fields. The cluster applies its own limits. */
const maxPartitions = 2 ** 31 - 1;
const maxReplicationFactor = 2 ** 15 - 1;

export interface TopicArguments {
  readonly action: keyof typeof subcommands;
  readonly topic: string;
  readonly partitions: number | undefined;
  readonly replicationFactor: number | undefined;
  readonly set: Readonly<Record<string, string>>;
  readonly unset: readonly string[];
  readonly all: boolean;
  readonly yes: boolean;
  readonly format: OutputFormat;
  readonly cluster: ClusterArguments;
}

/** @throws {UsageError} */
export function parseTopicArguments(args: readonly string[]): TopicArguments {
  const parsed = parseClusterArguments(args, topicDefinition.options);
  const hint = ', or "eddy topics" to list the topics';
  const { subcommand, operands } = selectSubcommand('topic', subcommands, parsed, hint);
  const { values } = parsed;
  if (subcommand.action === 'alter' && (values.partitions ?? values.set ?? values.unset) === undefined)
    throw new UsageError('topic alter: nothing to change. Add --partitions, --set or --unset');
  const set = Object.fromEntries((values.set ?? []).map(parseAssignment));
  const unset = [...new Set(values.unset)];
  const conflict = unset.find((name) => Object.hasOwn(set, name));
  if (conflict !== undefined) throw new UsageError(`${conflict} is in both --set and --unset. Remove one`);
  return {
    action: subcommand.action,
    topic: operands[0] ?? '',
    partitions: parseCount('--partitions', values.partitions, maxPartitions),
    replicationFactor: parseCount('--replication-factor', values['replication-factor'], maxReplicationFactor),
    set,
    unset,
    all: values.all ?? false,
    yes: values.yes ?? false,
    format: parseChoice('--format', values.format, topicDefinition.options.format),
    cluster: values,
  };
}

function parseAssignment(text: string): readonly [string, string] {
  const separator = text.indexOf('=');
  if (separator < 1) throw new UsageError(`--set ${text}: expected NAME=VALUE, such as retention.ms=60000`);
  return [text.slice(0, separator), text.slice(separator + 1)];
}
