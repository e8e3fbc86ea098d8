/** The `topic` command: creates, describes, alters, purges or deletes one topic. */

import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { requireDone } from '../../client/actionResult.ts';
import type { ConfigEntry } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { findTopicInfo } from '../../client/connection/metadata.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import { localError } from '../../client/errors.ts';
import { explainDeniedTopics } from '../../client/explainDeniedTopics.ts';
import { describeMetadataDelay } from '../../cluster/diagnosis/progress/addedPartitions.ts';
import { planConfigChange } from '../../services/admin/configChange.ts';
import { readResourceConfigs } from '../../services/admin/configResource.ts';
import { explainUnknownDefault } from '../../services/admin/inheritedValue.ts';
import { identifyTopic, type PlannedTopic } from '../../services/admin/plannedTopics.ts';
import {
  countPurgedOffsets,
  executePurge,
  findPurgeObstacle,
  listPurgeWarnings,
  planPurge,
} from '../../services/admin/purge.ts';
import { executeTopicChange, validateTopicChange } from '../../services/admin/topicChange.ts';
import { executeTopicDeletion } from '../../services/admin/topicDeletion.ts';
import { isProjectCluster } from '../../services/clusters/isProjectCluster.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { findClusterFile } from '../../services/project/loadClusterFile.ts';
import { readDeclarations } from '../../services/project/readDeclarations.ts';
import { findDeclaredValues, requireValidEntries } from '../../services/project/topicDeclaration.ts';
import { withCluster } from '../common/clusterCommand.ts';
import { confirm } from '../common/confirm.ts';
import { getTerminal, printError } from '../common/output.ts';
import { formatTable } from '../common/table.ts';
import { countOf, printPreview, printResult, printTables } from './subcommands.ts';
import { parseTopicArguments, type TopicArguments } from './topicArguments.ts';
import { sumMessageCounts } from './topicsCommand.ts';

/** In CreateTopics, selects the cluster's default partition count or replication factor. */
const clusterDefault = -1;

const actions = {
  create: createTopic,
  describe: describeTopic,
  alter: alterTopic,
  purge: purgeTopic,
  delete: deleteTopic,
};

export async function topicCommand(args: readonly string[]): Promise<number> {
  const request = parseTopicArguments(args);
  const isChange = request.action !== 'describe';
  const canDelete = isChange && request.action !== 'create';
  return await withCluster({ ...request.cluster, isChange, canDelete }, (service) =>
    actions[request.action](service, request),
  );
}

/** @throws {UsageError} if the topic does not exist, or the user may not describe it */
export async function requireTopic(service: ClusterService, name: string): Promise<PlannedTopic> {
  const cluster = await service.metadata([name]);
  if (findTopicInfo(cluster, name) !== undefined) return identifyTopic(cluster, name);
  const denial = await explainDeniedTopics(service, [name]);
  throw new UsageError(
    denial ?? `topic not found: ${name}${suggest(name, (await service.metadata()).topics)}`,
  );
}

async function createTopic(service: ClusterService, request: TopicArguments): Promise<number> {
  const { topic } = request;
  const declared = await readDeclaredValues(service, topic);
  if (declared !== undefined) printError(`using the values that ${clusterFilePath} declares for ${topic}`);
  const configs = { ...declared?.configs, ...request.set };
  await service.createTopic({
    name: topic,
    partitions: request.partitions ?? declared?.partitions ?? clusterDefault,
    replicationFactor: request.replicationFactor ?? declared?.replicationFactor ?? clusterDefault,
    configs,
  });
  // The topic may be missing from the metadata of a broker that lags behind. The counts are then omitted.
  const created = findTopicInfo(await service.metadata([topic]), topic);
  const partitions = created?.partitions.length ?? request.partitions ?? null;
  const replicas = created?.partitions[0]?.replicas.length ?? request.replicationFactor ?? null;
  const size =
    partitions && replicas
      ? ` with ${countOf(partitions, 'partition')} and replication factor ${replicas}`
      : '';
  const result = { topic, partitions, replicas, configs };
  await printResult(request.format, [result], `Created the topic ${topic}${size}.\n`);
  return 0;
}

/** Returns undefined unless the cluster is the project's own, and its file declares the topic. */
async function readDeclaredValues(service: ClusterService, topic: string) {
  const file = await readDeclarations(await findClusterFile(process.cwd(), () => {}));
  if (file === undefined || !(await isProjectCluster(service, file))) return undefined;
  const content = requireValidEntries(file, topic, englishLocalizer);
  return findDeclaredValues(content, topic, (await service.metadata([])).brokers.length, service.profile);
}

async function describeTopic(
  service: ClusterService,
  { topic, all, format }: TopicArguments,
): Promise<number> {
  const info = await requireTopic(service, topic);
  const [offsets, described] = await Promise.all([
    service.offsets([topic]),
    service.admin.describeTopicConfigs([topic]),
  ]);
  const configError = described.errors.get(topic);
  const ranges = new Map(offsets.map((range) => [range.partition, range]));
  const partitions = info.partitions.map(({ partition, leader, replicas, isr }) => ({
    partition,
    leader: leader < 0 ? null : leader,
    replicas,
    isr,
    start: ranges.get(partition)?.low ?? null,
    end: ranges.get(partition)?.high ?? null,
  }));
  const configs = (described.values.get(topic) ?? [])
    .filter(({ source }) => all || source === 'dynamic-topic')
    .map(({ name, value, source }) => ({ name, value: value ?? null, source }));
  const partitionTable = formatTable(
    ['partition', 'leader', 'replicas', 'isr', 'start', 'end'],
    partitions.map(({ partition, leader, replicas, isr, start, end }) =>
      [partition, leader, replicas.join(','), isr.join(','), start, end].map((cell) => cell ?? undefined),
    ),
    getTerminal(),
  );
  const configTable = formatTable(
    ['config', 'value', 'source'],
    configs.map(({ name, value, source }) => [name, value ?? undefined, source]),
    getTerminal(),
  );
  const result = { topic, id: info.id, internal: info.internal, partitions, configs };
  if (configError !== undefined) {
    await printTables(format, [{ ...result, configs: null }], [partitionTable]);
    printError(`the configs are unknown. ${configError.message}`);
    return 3;
  }
  await printTables(format, [result], [partitionTable, configTable]);
  return 0;
}

async function alterTopic(service: ClusterService, request: TopicArguments): Promise<number> {
  const { topic, set, unset } = request;
  const info = await requireTopic(service, topic);
  const currentCount = info.partitions.length;
  const { partitions = currentCount } = request;
  const hasConfigs = Object.keys(set).length + unset.length > 0;
  const resource = { source: 'dynamic-topic', topic } as const;
  const entries = hasConfigs ? await readResourceConfigs(service.admin, resource) : [];
  const changes = listDifferences(entries, set, unset);
  const configs = hasConfigs ? planConfigChange(resource, entries, { set, delete: unset }) : undefined;
  const plan = { topic: info, partitionCount: partitions, configs };
  // Validating both requests first prevents a partial change, and a prompt for an invalid one.
  await validateTopicChange(service, plan);
  for (const entry of entries.filter(({ name }) => unset.includes(name))) {
    const reason = explainUnknownDefault(entry, englishLocalizer);
    if (reason !== undefined) printError(`note: ${reason}`);
  }
  const warnings: string[] = [];
  if (configs?.canDeleteMessages) warnings.push('The new configs can make the brokers delete messages.\n');
  if (partitions !== currentCount) {
    changes.push({ name: 'partitions', from: String(currentCount), to: String(partitions) });
    warnings.push('Partitions cannot be removed later, and existing keys may map to other partitions.\n');
  }
  const lines = changes.map(({ name, from, to }) => `${name}: ${from ?? 'none'} -> ${to ?? 'default'}\n`);
  printPreview([...lines, ...warnings].join(''));
  if (warnings.length > 0 && !(await confirm(`Alter the topic ${topic}?`, request.yes))) return 1;
  requireDone(await executeTopicChange(service, plan));
  if (partitions !== currentCount) printError(`note: ${describeMetadataDelay(englishLocalizer)}`);
  const text = changes.length > 0 ? `Altered the topic ${topic}.` : `${topic} already has these settings.`;
  await printResult(request.format, [{ topic, changes }], `${text}\n`);
  return 0;
}

interface Change {
  readonly name: string;
  readonly from: string | null;
  /** Null if the config is reset to its default. */
  readonly to: string | null;
}

/**
 * Returns the changes, without the configs that the topic already has.
 * @throws {UsageError} if `unset` has an unknown name, which Kafka would ignore
 */
function listDifferences(
  entries: readonly ConfigEntry[],
  set: TopicArguments['set'],
  unset: readonly string[],
): Change[] {
  const requested = [...Object.entries(set), ...unset.map((name) => [name, null] as const)];
  return requested.flatMap(([name, to]) => {
    const entry = entries.find((candidate) => candidate.name === name);
    if (entry === undefined && to === null)
      throw new UsageError(`--unset: unknown topic config: ${name}${suggest(name, entries)}`);
    const override = entry?.source === 'dynamic-topic' ? entry.value : null;
    return override === to ? [] : [{ name, from: entry?.value ?? null, to }];
  });
}

async function purgeTopic(service: ClusterService, { topic, yes, format }: TopicArguments): Promise<number> {
  await requireTopic(service, topic);
  const plan = await planPurge(service, topic);
  const obstacle = findPurgeObstacle(plan, englishLocalizer);
  if (obstacle !== undefined) throw localError('NOT_COMPLETED', obstacle);
  const messages = countOf(countPurgedOffsets(plan), 'message');
  const loss = `This deletes up to ${messages} from ${countOf(plan.ranges.length, 'partition')} of ${topic}.`;
  const resetHint = `Use "eddy group reset GROUP --topic ${topic} --to earliest".`;
  printPreview(`${[loss, ...listPurgeWarnings(plan, resetHint, englishLocalizer)].join('\n')}\n`);
  if (!(await confirm(`Delete the messages from ${topic}?`, yes))) return 1;
  requireDone(await executePurge(service, plan));
  const partitions = plan.ranges.map(({ partition, low, high }) => ({ partition, from: low, to: high }));
  await printResult(format, [{ topic, partitions }], `Deleted the messages from ${topic}.\n`);
  return 0;
}

async function deleteTopic(service: ClusterService, { topic, yes, format }: TopicArguments): Promise<number> {
  const info = await requireTopic(service, topic);
  const counts = await new ProgressReader(service).countMessages(await service.offsets([topic]));
  const total = sumMessageCounts(info, counts);
  const content =
    total === undefined
      ? 'an unknown number of messages'
      : `${total.isApproximate ? 'up to ' : ''}${countOf(total.count, 'message')}`;
  printPreview(
    `${topic} has ${countOf(info.partitions.length, 'partition')} and ${content}. It cannot be restored.\n`,
  );
  if (!(await confirm(`Delete the topic ${topic}?`, yes))) return 1;
  requireDone(await executeTopicDeletion(service, [info]));
  await printResult(format, [{ topic, deleted: true }], `Deleted the topic ${topic}.\n`);
  return 0;
}

function suggest(input: string, candidates: readonly { readonly name: string }[]): string {
  const names = candidates.map(({ name }) => name);
  const similar = findSimilarName(input, names);
  return similar === undefined ? '' : `. Did you mean "${similar.name}"?`;
}
