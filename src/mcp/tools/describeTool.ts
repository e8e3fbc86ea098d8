/** The `describe` tool: the cluster, one topic, one group or one subject, or the check of a topic name. */

import { describeScanGap } from '../../analysis/workspace/model/scanGap.ts';
import { errorMessage } from '../../base/errors.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import { explainIncompleteList, type ListCompleteness } from '../../base/kafka/completeness.ts';
import { assessLists } from '../../client/assessLists.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { explainDeniedTopics } from '../../client/explainDeniedTopics.ts';
import { groupsByTopic, listUnsubscribedTopics } from '../../client/groups/groupsOfTopic.ts';
import type { ClusterInfo, GroupDetail } from '../../client/model.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { findTopicChoice } from '../../client/schemas/topicChoices.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import { describeNote } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { findIdleReason, type Progress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../cluster/diagnosis/progress/summarizeProgress.ts';
import { explainDerivedName } from '../../formats/naming/derivedNames.ts';
import { NameLinter } from '../../formats/naming/nameLinter.ts';
import { getFolderIndex } from '../../services/lint/folderIndexes.ts';
import { findNearestConfig, toLintConfig } from '../../services/lint/namingConfig.ts';
import type { ClusterHandle } from '../mcpClusters.ts';
import { z } from '../mcpLibraries.ts';
import { clusterArgument, defineTool } from '../tool.ts';
import { describeSample } from './describeSample.ts';
import { nameArgument } from './messageSupport.ts';

/** The overview requests the offsets of only this many topics. */
const maxCountedTopics = 200;

export const describeTool = defineTool({
  name: 'describe',
  description:
    'Without arguments, lists topics, consumer groups with lag, clients and schema subjects. Or pass one of topic, group, subject and checkName.',
  input: z.strictObject({
    cluster: clusterArgument,
    topic: nameArgument
      .optional()
      .describe('Partitions, configs, publishers, groups, schemas, code, and a sample to publish'),
    type: nameArgument.optional().describe("With topic: the sample's message type"),
    group: nameArgument.optional().describe('Members, offsets, lag and status'),
    subject: nameArgument.optional().describe('Versions and the latest schema'),
    checkName: nameArgument.optional().describe("Checks a new topic name against the project's convention"),
  }),
  annotations: { readOnlyHint: true },
  async run({ cluster: clusterName, type, ...args }, { clusters, root }) {
    if (Object.keys(args).length > 1)
      throw new Error('Pass only one of topic, group, subject and checkName.');
    if (type !== undefined && args.topic === undefined) throw new Error('Pass type together with topic.');
    const cluster = await clusters.get(clusterName);
    if (args.topic !== undefined) return await describeTopic(cluster, args.topic, root, type);
    if (args.group !== undefined) return await describeGroup(cluster, args.group);
    if (args.checkName !== undefined) return await checkName(cluster, args.checkName, root);
    if (args.subject === undefined) return await describeCluster(cluster);
    const schema = await describeSubject(cluster, args.subject);
    if (schema === undefined) throw notFound('subject', args.subject);
    return schema;
  },
});

async function describeCluster(cluster: ClusterHandle) {
  const { service, registry, findings } = cluster;
  const metadata = await service.metadata();
  const topics = metadata.topics.filter(({ name, internal }) => !internal && name !== '_schemas');
  const [counts, { groups, completeness }, clients, subjects] = await Promise.all([
    service
      .offsets(topics.slice(0, maxCountedTopics).map(({ name }) => name))
      .then((offsets) => findings.progress.countMessages(offsets, { readsMessages: false })),
    readGroupList(cluster, metadata),
    listClients(service).catch(describeFailure),
    registry?.subjects().catch(describeFailure),
  ]);
  const summaries = topics.map(({ name, partitions }) => {
    const counted = counts.filter(({ topic }) => topic === name);
    const isKnown = counted.length === partitions.length;
    return {
      name,
      partitions: partitions.length,
      messages: isKnown ? counted.reduce((sum, { count }) => sum + count, 0) : undefined,
      isApproximate: counted.some(({ isApproximate }) => isApproximate) || undefined,
    };
  });
  return {
    topicsNote: explainIncompleteList('topics', completeness.topics, englishFormatter),
    groupsNote: explainIncompleteList('groups', completeness.groups, englishFormatter),
    topics: summaries,
    groups,
    clients,
    subjects,
  };
}

async function describeTopic(
  cluster: ClusterHandle,
  name: string,
  root: string,
  typeName: string | undefined,
) {
  const { service } = cluster;
  const [metadata, { references, problem, unanalyzedPaths }] = await Promise.all([
    service.metadata(),
    getFolderIndex(root).read(),
  ]);
  const uses = references.filter((reference) => reference.name === name);
  const code =
    problem ??
    uses.map(({ act, service, isServiceInferred, path, line }) => ({
      act,
      service,
      isServiceInferred,
      at: `${path}:${line + 1}`,
    }));
  const codeNote = describeScanGap(unanalyzedPaths);
  const topic = metadata.topics.find((candidate) => candidate.name === name);
  const denial = topic === undefined ? await explainDeniedTopics(service, [name]) : undefined;
  if (denial !== undefined && code.length === 0) throw new Error(denial);
  if (denial !== undefined) return { partitions: describeFailure(denial), code, codeNote };
  if (topic === undefined && code.length === 0) throw notFound('topic', name);
  const sampling = describeSample(cluster, name, {
    root,
    exists: topic !== undefined,
    scanProblem: problem,
    typeName,
  }).catch(describeFailure);
  if (topic === undefined) return { exists: false, code, codeNote, sample: await sampling };
  const choices = await findNearestChoices(root, root);
  const describeSide = async (side: 'key' | 'value') => {
    const { file, format, subject = `${name}-${side}` } = findTopicChoice(choices, name, side) ?? {};
    return { file, format, registered: await describeSubject(cluster, subject).catch(describeFailure) };
  };
  const [offsets, configs, { groups, completeness }, publishers, key, value] = await Promise.all([
    service.offsets([name]),
    service.admin.describeTopicConfigs([name]).then(({ values, errors }) => {
      if (errors.has(name)) return describeFailure(errors.get(name));
      const entries = values
        .get(name)
        ?.filter((entry) => !entry.isDefault || entry.name === 'cleanup.policy');
      return entries && Object.fromEntries(entries.map((entry) => [entry.name, entry.value]));
    }, describeFailure),
    readGroupList(cluster, metadata, name),
    listClients(service, name).catch(describeFailure),
    describeSide('key'),
    describeSide('value'),
  ]);
  const partitions = topic.partitions.map(({ partition, leader, replicas, isr }) => {
    const { low, high } = offsets.find((candidate) => candidate.partition === partition) ?? {};
    return { partition, leader, replicas, isr, start: low, end: high };
  });
  const groupsNote = explainIncompleteList('groups', completeness.groups, englishFormatter);
  return {
    configs,
    publishers,
    groups,
    groupsNote,
    schemas: { key, value },
    code,
    codeNote,
    sample: await sampling,
    partitions,
  };
}

async function describeGroup({ service, findings }: ClusterHandle, groupId: string) {
  const [group] = await findings.progress.addProgress([await service.describeGroup(groupId)]);
  if (group === undefined || group.state === 'Dead') throw notFound('group', groupId);
  const members = group.members.map(({ clientId, subscribedTopics, assignment }) => ({
    clientId,
    subscribedTopics,
    assignment,
  }));
  const partitions = (group.progress?.partitions ?? []).map((item) => {
    const { topic, partition, position } = item;
    const { committed, end } = group.partitions.find((other) => isSamePartition(other, item)) ?? {};
    return { topic, partition, committed, position, end, ...describeProgress(item) };
  });
  return { ...summarizeGroup(group), type: group.type, members, partitions };
}

async function describeSubject({ registry }: ClusterHandle, subject: string) {
  const latest = await registry?.version(subject, 'latest');
  return latest && { ...latest, versions: await registry?.versions(subject) };
}

async function checkName({ service }: ClusterHandle, name: string, root: string) {
  const code = getFolderIndex(root);
  const [{ topics }, { references, problem, unanalyzedPaths }] = await Promise.all([
    service.metadata(),
    code.read(),
  ]);
  const linter = new NameLinter({
    ...toLintConfig(await findNearestConfig(root, new Map())),
    originOf: (topic) => ({
      // A folder without Kafka code is no evidence for the service.
      project: references.length === 0 ? undefined : code.origins.getOrigin(topic).project,
      derivation: explainDerivedName(topic),
      isConnectStorage: code.origins.getOrigin(topic).isConnectStorage === true,
    }),
  });
  const place = { path: '', mention: false };
  // The name itself is not added, so that a new name does not take the suggestion of an existing one.
  for (const known of [...topics, ...references]) linter.add({ ...place, name: known.name });
  const { verdict, findings } = linter.evaluate({ ...place, name });
  const isListed = topics.some((topic) => topic.name === name);
  const denial = isListed ? undefined : await explainDeniedTopics(service, [name]);
  return {
    verdict: verdict === 'convention' ? 'violates the convention' : verdict,
    exists: isListed,
    existsNote: denial && `The topic may exist. ${denial}`,
    problems: findings.map(({ message, suggestion, existingName }) => ({
      message,
      suggestion,
      existingName,
    })),
    note: problem ?? describeScanGap(unanalyzedPaths),
  };
}

async function readGroupList(cluster: ClusterHandle, metadata: ClusterInfo, topic?: string) {
  try {
    const described = await cluster.service.describeGroups();
    return {
      groups: await listGroups(cluster, described, topic),
      completeness: assessLists(metadata, cluster.service, described),
    };
  } catch (error) {
    const completeness: ListCompleteness = { topics: metadata.completeness, groups: 'unavailable' };
    return { groups: describeFailure(error), completeness };
  }
}

/** With a topic, returns only its groups, and their progress in it. */
export async function listGroups(
  { findings }: ClusterHandle,
  described: readonly GroupDetail[],
  topic?: string,
) {
  if (topic === undefined)
    return (await findings.progress.addProgress(described, { readsMessages: 'stalls' })).map(summarizeGroup);
  // A consumer that has left without a commit appears only in the progress.
  const estimated = await findings.progress.addProgress(described, { readsMessages: false });
  const readers = (groupsByTopic(estimated).get(topic) ?? []).map(({ group }) => group);
  return (await findings.progress.addProgress(readers)).flatMap((group) => {
    const partitions = group.progress?.partitions.filter((item) => item.topic === topic) ?? [];
    const isSubscribed = group.members.some(({ subscribedTopics }) => subscribedTopics?.includes(topic));
    if (partitions.length === 0 && !isSubscribed) return [];
    return { ...summarizeGroup(group), topics: [topic], ...describeProgress(summarizeProgress(partitions)) };
  });
}

function summarizeGroup({ groupId, state, members, progress, failure }: GroupDetail) {
  const topics = [...new Set(progress?.partitions.map(({ topic }) => topic))];
  const oldTopics = listUnsubscribedTopics({ progress });
  return {
    groupId,
    state,
    members: members.length,
    topics,
    unsubscribedTopics: oldTopics.length > 0 ? oldTopics : undefined,
    ...(progress && describeProgress(progress)),
    error: failure?.message,
  };
}

function describeProgress(progress: Progress) {
  const { waiting, isApproximate, oldestAgeMs, status } = progress;
  const note = describeNote(progress, englishFormatter);
  const reason = findIdleReason(progress.fact);
  return { lag: waiting, isApproximate: isApproximate || undefined, oldestAgeMs, status, note, reason };
}

/** With a topic, returns only its publishers. */
async function listClients(service: ClusterService, topic?: string) {
  const response = await (await service.eddy())?.request({ type: 'listClients' }, 'clients');
  if (response === undefined) return 'Only an Eddy cluster reports its clients.';
  return response.list.clients.flatMap((client) => {
    const { clientId, library, connectionCount, reads, lateStart, lastError } = client;
    const selected = client.writes.filter((written) => topic === undefined || written.topic === topic);
    if (topic !== undefined && selected.length === 0) return [];
    const writes = selected.map(({ topic, messageCount, acks, lastSentAt }) => ({
      topic,
      messageCount,
      acks,
      lastSent: new Date(lastSentAt).toJSON(),
    }));
    const isConnected =
      topic === undefined ? connectionCount > 0 : selected.some((written) => written.isConnected);
    return [{ clientId, library, isConnected, writes, reads, lateStart, lastError }];
  });
}

/** A missing permission or a failed registry affects only its part of the result. */
function describeFailure(error: unknown): string {
  return `Unavailable: ${errorMessage(error)}`;
}

function notFound(kind: string, name: string): Error {
  return new Error(
    `The ${kind} "${name}" does not exist. Call describe without arguments to list the ${kind}s.`,
  );
}
