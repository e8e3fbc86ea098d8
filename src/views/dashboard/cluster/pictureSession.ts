/**
 * Collects the input of the Cluster view's picture. The group comes from the snapshot that all views share,
 * so a coordinator that is down delays nothing, and a shared cluster receives only scheduled requests.
 */

import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { toMonotonic } from '../../../base/time/clock.ts';
import type { PartitionOffsets, TopicInfo } from '../../../client/model.ts';
import type { ClientList } from '../../../cluster/diagnosis/clientList.ts';
import type { ClusterControl } from '../../../services/clusters/embedded/clusterControl.ts';
import { hasLaggingReplica, listFreshOffsets } from '../../../services/clusters/live/clusterSnapshot.ts';
import type { Demand } from '../../../services/clusters/live/demand.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import type { GroupTopicSnapshot } from '../groups/groupsProtocol.ts';
import { type GroupSource, GroupWatcher } from '../groups/groupWatcher.ts';
import type { PracticePool } from '../groups/practicePool.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { BrokerSummary } from './clusterProtocol.ts';
import type { PictureTarget } from './clusterRequests.ts';
import { MinIsrReader } from './minIsrReader.ts';
import { PictureHistory } from './pictureHistory.ts';
import type { TopicPicture } from './pictureProtocol.ts';
import { PictureSelection, type SelectedPicture } from './pictureSelection.ts';
import { buildTopicPicture, listPagePartitions, toReportedReplicas } from './topicPicture.ts';

export interface PictureDependencies {
  readonly l10n: FormattingLocalizer;
  readonly live: Pick<LiveCluster, 'snapshot' | 'pollCount'>;
  readonly practice: Pick<PracticePool, 'getConsumerInfo'>;
  readonly programs?: ProgramNames;
  control(): ClusterControl | undefined;
}

/** The local window covers an outbox that publishes every five seconds. */
const growthWindowMs = { local: 7_000, scheduled: 30_000 };
/** A poll that takes longer is blocked by a fault. A remote Eddy is polled only every five seconds. */
const maxSampleAgeMs = { local: 5_000, remote: 15_000 };

export class PictureSession {
  target: PictureTarget = { topic: '', group: '', partition: 0 };
  readonly #frame: DashboardFrame;
  readonly #deps: PictureDependencies;
  readonly #monotonicNow = toMonotonic(() => this.#frame.now());
  readonly #watcher: GroupWatcher;
  #selection = new PictureSelection();
  #selected: SelectedPicture | undefined;
  #histories = createHistories();
  #minIsr: MinIsrReader | undefined;
  #group: GroupTopicSnapshot | null = null;
  /** The group, the topic and the poll of the last sample. */
  #sampleKey = '';
  /** The snapshot itself can be older, because a hidden view does not poll. */
  #sampledAt = 0;

  constructor(frame: DashboardFrame, dependencies: PictureDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#watcher = new GroupWatcher(dependencies.l10n, dependencies.programs);
  }

  /** Opens neither the topic nor the group on a shared cluster, because that would read messages. */
  getDemand(): Demand {
    if (this.#selected === undefined) return {};
    const { topic, group } = this.#selected;
    if (!this.#frame.isScheduled) return { openedTopics: [topic.name] };
    return { topics: [topic.name], groups: group === undefined ? [] : [group.groupId] };
  }

  /** Discards the readings, because a message from the hidden time is not recent. */
  hide(): void {
    this.#histories = createHistories();
    this.#minIsr = undefined;
    this.#selected = undefined;
    this.#group = null;
    this.#sampleKey = '';
  }

  reconnect(): void {
    this.hide();
    this.#selection = new PictureSelection();
    this.#watcher.clear();
  }

  /** Returns null without a topic. */
  async read(brokers: readonly BrokerSummary[], clients: ClientList): Promise<TopicPicture | null> {
    const { snapshot } = this.#deps.live;
    const selected = snapshot && this.#selection.select(this.target, snapshot, clients);
    if (toTopicKey(selected) !== toTopicKey(this.#selected)) this.hide();
    this.#selected = selected;
    if (snapshot === undefined || selected === undefined) return null;
    const { topic, groups, successor } = selected;
    const histories = this.#histories;
    const minInsyncReplicas = this.#readMinIsr(topic);
    const page = listPagePartitions(topic, this.target.partition);
    const offsets = listFreshOffsets(snapshot, [topic.name]);
    const group = await this.#sampleGroup(selected, offsets, snapshot.at);
    const ownReplicas = await this.#deps.control()?.readReplicas(topic.name, page);
    const replicas = ownReplicas ?? toReportedReplicas(topic, page, offsets);
    // A high watermark cannot be compared with the end of a log.
    const history = ownReplicas === undefined ? histories.reported : histories.own;
    const { isScheduled } = this.#frame;
    const now = this.#monotonicNow();
    const isLate = !isScheduled && now - this.#sampledAt > maxSampleAgeMs[this.#location];
    const times = [snapshot.offsetsAt?.get(topic.name), group?.at].filter((at) => at !== undefined);
    const picture = buildTopicPicture({
      topic,
      replicas,
      runningBrokers: new Set(brokers.filter(({ state }) => state === 'running').map(({ id }) => id)),
      reassignments: snapshot.reassignments ?? [],
      minInsyncReplicas,
      growingPartitions: history.listGrowing(
        replicas,
        now,
        growthWindowMs[isScheduled ? 'scheduled' : 'local'],
      ),
      publishers: this.#listPublishers(topic.name, clients),
      groups,
      group,
      successor,
      isGroupStale: isLate || selected.group?.lastKnown === true || selected.group?.failure !== undefined,
      asOf: isScheduled ? Math.min(snapshot.at, ...times) : null,
    });
    return { ...picture, span: history.holdSpan(picture.span, now) };
  }

  get #location(): 'local' | 'remote' {
    return this.#deps.control() === undefined ? 'remote' : 'local';
  }

  #readMinIsr(topic: TopicInfo): number | undefined {
    const { connection, isScheduled = false } = this.#frame;
    this.#minIsr = hasLaggingReplica(topic) ? (this.#minIsr ?? new MinIsrReader()) : undefined;
    if (connection === undefined) return undefined;
    return this.#minIsr?.read(connection.service.admin, topic, isScheduled, this.#monotonicNow);
  }

  /** Takes one sample per poll. Without a coordinator, the last sample remains, as in Groups. */
  async #sampleGroup(
    { topic, group }: SelectedPicture,
    offsets: readonly PartitionOffsets[],
    describedAt: number,
  ): Promise<GroupTopicSnapshot | null> {
    const { connection, cluster } = this.#frame;
    if (group === undefined || connection === undefined || cluster === undefined) return null;
    const key = JSON.stringify([group.groupId, topic.name, this.#deps.live.pollCount]);
    const hasNewData = key !== this.#sampleKey && group.lastKnown !== true && group.failure === undefined;
    if (!hasNewData && this.#group?.group === group.groupId) return this.#group;
    const source: GroupSource = {
      isScheduled: this.#location === 'remote',
      describedAt,
      describeGroup: async () => group,
      offsets: async () => offsets,
      eddy: () => connection.service.eddy(),
    };
    const watch = { group: group.groupId, topic: topic.name };
    const getPractice = (id: string) => this.#deps.practice.getConsumerInfo(id);
    const poll = (from: GroupSource) =>
      this.#watcher.poll(from, cluster, watch, getPractice, undefined, () => this.#frame.now());
    // The recorded lag only supplies the first rates, so the picture does not depend on that request.
    this.#group = await poll(source).catch(() => poll({ ...source, eddy: async () => undefined }));
    this.#sampleKey = key;
    this.#sampledAt = this.#monotonicNow();
    return this.#group;
  }

  /** Lists the connected publishers and the recent ones. A short script has already disconnected. */
  #listPublishers(topic: string, { clients }: ClientList): readonly string[] {
    const since = this.#frame.now() - growthWindowMs.local;
    const names = clients.flatMap(({ clientId, family, writes }) => {
      const write = writes.find((candidate) => candidate.topic === topic);
      if (write === undefined) return [];
      const isRecent = write.lastSentAt > since;
      if (family === 'eddy') return isRecent ? ['Eddy'] : [];
      if (!isRecent && !write.isConnected) return [];
      const programs = this.#deps.programs?.listPublishers(topic, clientId) ?? [];
      return programs.length > 0 ? programs : [clientId];
    });
    return [...new Set(names)].sort();
  }
}

function createHistories(): Readonly<Record<'own' | 'reported', PictureHistory>> {
  return { own: new PictureHistory(), reported: new PictureHistory() };
}

/** A recreated topic has another ID. Kafka before 2.8 reports no IDs. */
function toTopicKey(selected: SelectedPicture | undefined): string {
  return `${selected?.topic.name} ${selected?.topic.id}`;
}
