/**
 * Marks the listeners that the traffic contradicts: their service runs, but has not subscribed to the topic.
 * The mark is never a warning, because a listener that starts on demand looks the same.
 */

import { getValue } from '../../analysis/workspace/model/fact.ts';
import type { ServiceLocation } from '../../analysis/workspace/model/topicMap.ts';
import { addTo } from '../../base/collections/multimap.ts';
import { isDeadLetterName, removeFailureSuffix } from '../../formats/naming/derivedTopics.ts';
import type { CodeIndex } from './codeIndex.ts';
import type { FlowEdge, ServiceMatch } from './flowGraph.ts';
import { toEdgeId } from './flowIds.ts';
import type { FlowCluster, FlowGroup, FlowPublisher } from './flowInput.ts';
import { isToolId, type Owner, toOwner } from './owner.ts';
import { parseProgram } from './program.ts';
import { isActive, listApplicationMembers, listProcesses, type Subscription } from './subscriptions.ts';

interface OwnedTraffic {
  readonly code: CodeIndex;
  readonly cluster: FlowCluster | undefined;
  readonly groups: ReadonlyMap<Subscription, Owner>;
  readonly publishers: ReadonlyMap<FlowPublisher, Owner>;
}

interface ServiceActivity {
  readonly locations: readonly ServiceLocation[];
  readonly subscriptions: readonly Subscription[];
  readonly publishers: readonly FlowPublisher[];
}

const certainMatches: ReadonlySet<ServiceMatch | undefined> = new Set([
  'assigned',
  'process',
  'remembered',
  'declaredId',
]);
const jvmExtension = /\.(?:java|kt)$/;

export function markUnsubscribedEdges(edges: readonly FlowEdge[], traffic: OwnedTraffic): FlowEdge[] {
  const ids = new Set(listExpectedEdgeIds(traffic));
  return edges.map((edge) => (!edge.isSeen && ids.has(edge.id) ? { ...edge, isUnsubscribed: true } : edge));
}

/** Returns the edges that the traffic would have to show, if their listeners were running. */
function* listExpectedEdgeIds(traffic: OwnedTraffic): Iterable<string> {
  const { code, cluster, groups } = traffic;
  if (cluster === undefined) return;
  const { isDenied = () => false } = cluster;
  // Another Kafka omits the groups that the user may not describe.
  const knowsAllGroups = cluster.publishers !== undefined && cluster.groups.every(isCurrent);
  const uncertainTopics = listTopicsOfUnknownReaders(groups);
  const readKeys = new Set([...groups.keys()].map(({ topic, group }) => `${topic} ${group.groupId}`));
  for (const [name, activity] of listActivities(traffic)) {
    const service = code.services.get(name);
    if (service === undefined || !activity.subscriptions.every(isSettled)) continue;
    // The configuration at run time may have given the listener another topic.
    if (activity.subscriptions.some(({ topic = '' }) => !service.topics.reads.has(topic))) continue;
    for (const listener of listExpectedListeners(activity, knowsAllGroups)) {
      if (uncertainTopics.has(listener.name) || isDenied(listener.name) !== false) continue;
      // Several services can share a subscription, but only one of them owns it.
      if (readKeys.has(`${listener.name} ${getValue(listener.groupId)}`)) continue;
      yield toEdgeId(toOwner(service).id, 'reads', listener.name);
    }
  }
}

/** A group without a certain owner may be the listener's. */
function listTopicsOfUnknownReaders(groups: OwnedTraffic['groups']): ReadonlySet<string | undefined> {
  const topics = new Set<string | undefined>();
  for (const [subscription, { match, isEddy, origin }] of groups) {
    if (isEddy || origin === 'connector' || isToolId(subscription.group.groupId)) continue;
    if (!certainMatches.has(match) && isActive(subscription)) topics.add(subscription.topic);
  }
  return topics;
}

/** Returns the services that are known to run, by name. */
function listActivities({ code, groups, publishers }: OwnedTraffic): ReadonlyMap<string, ServiceActivity> {
  const locations = Map.groupBy(code.processes.locations, (location) => location.service);
  const subscriptions = new Map<string, Subscription[]>();
  for (const [subscription, { name, match }] of groups)
    if (certainMatches.has(match) && listApplicationMembers(subscription).length > 0)
      addTo(subscriptions, name, subscription);
  const connected = new Map<string, FlowPublisher[]>();
  for (const [publisher, { name, match }] of publishers)
    if (certainMatches.has(match) && publisher.isConnected) addTo(connected, name, publisher);
  const toActivity = (name: string): ServiceActivity => ({
    locations: locations.get(name) ?? [],
    subscriptions: subscriptions.get(name) ?? [],
    publishers: connected.get(name) ?? [],
  });
  return new Map([...subscriptions.keys(), ...connected.keys()].map((name) => [name, toActivity(name)]));
}

/** Returns the listeners that belong to the running program. A service can have other programs. */
function listExpectedListeners(
  activity: ServiceActivity,
  knowsAllGroups: boolean,
): readonly ServiceLocation[] {
  const listeners = activity.locations.filter(isGroupListener);
  const groupIds = new Set(activity.subscriptions.map(({ group }) => group.groupId));
  const topics = new Set(activity.subscriptions.map(({ topic }) => topic));
  const runningFiles = new Set(listeners.filter(({ name }) => topics.has(name)).map(({ path }) => path));
  const isSingleClass = runsSingleClass(activity);
  return listeners.filter(({ path, groupId }) => {
    if (groupIds.has(getValue(groupId) ?? '')) return true;
    if (!knowsAllGroups) return false;
    return runningFiles.has(path) || (jvmExtension.test(path) && !isSingleClass);
  });
}

/** Returns true if a main class has its own Kafka code, so that the module may have others. */
function runsSingleClass({ locations, subscriptions, publishers }: ServiceActivity): boolean {
  const processes = [
    ...subscriptions.flatMap(listProcesses),
    ...publishers.flatMap(({ process }) => process ?? []),
  ];
  const programPaths = new Set(processes.flatMap((process) => parseProgram(process)?.path ?? []));
  const classPaths = locations
    .filter(({ act }) => act !== 'named')
    .map(({ path }) => `/${path.replace(jvmExtension, '')}`);
  return [...programPaths].some((program) => classPaths.some((path) => path.endsWith(program)));
}

/** A consumer without a group may assign its own partitions. Dead letters may be read on demand. */
function isGroupListener({ act, name, groupId, isServiceInferred }: ServiceLocation): boolean {
  if (act !== 'reads' || name === '' || isServiceInferred) return false;
  if (isDeadLetterName(name) || removeFailureSuffix(name) !== name) return false;
  if (groupId?.kind === 'inferred') return groupId.reason !== 'only-value-in-service';
  return groupId?.kind === 'known';
}

function isCurrent({ progress, staleAt }: FlowGroup): boolean {
  return progress !== undefined && staleAt === undefined;
}

/** Returns true if the members report all topics that they read. Streams omits its global tables. */
function isSettled(subscription: Subscription): boolean {
  const { group } = subscription;
  if (!isCurrent(group) || !isActive(subscription) || group.progress?.status === 'rebalancing') return false;
  return group.members.every(
    ({ clientId, subscribedTopics = [] }) =>
      subscribedTopics.length > 0 && !clientId.includes('-StreamThread-'),
  );
}
