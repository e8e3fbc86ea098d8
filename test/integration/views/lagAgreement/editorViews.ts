/** Reads the lag from the editor's views. They stay open during a history, so a stale cache causes a failure. */
import assert from 'node:assert/strict';
import { englishFormatter as l10n } from '../../../../src/base/formattingLocalizer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { ClusterProfile } from '../../../../src/client/model.ts';
import type { ClusterSnapshot } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import { noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import type { GroupTopicSnapshot, LagFields } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { type GroupSource, GroupWatcher } from '../../../../src/views/dashboard/groups/groupWatcher.ts';
import { ScheduledGroupSource } from '../../../../src/views/dashboard/groups/scheduledGroupSource.ts';
import { groupsTree } from '../../../../src/views/sidebar/groupsTree.ts';
import { consumerGroupsText, summarizeTopics } from '../../../../src/views/sidebar/topicSummary.ts';
import { defaultViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { use } from '../../../unit/views/dashboard/flow/fakeFlowCode.ts';
import { FlowHarness } from '../../../unit/views/dashboard/flow/flowHarness.ts';
import { buildTree } from '../../../unit/views/sidebar/buildTree.ts';
import { indexTree } from '../../../unit/views/sidebar/indexTree.ts';
import type { LagScope } from './expectLag.ts';
import type { ShownLag, ViewReading } from './findViolations.ts';
import { groups, topics } from './steps.ts';

export class EditorViews {
  readonly #service: ClusterClient;
  readonly #isRemote: boolean;
  readonly #flow: FlowHarness;
  readonly #watcher = new GroupWatcher(l10n);

  constructor(profile: ClusterProfile, isRemote: boolean) {
    this.#service = new ClusterClient({ profile });
    this.#isRemote = isRemote;
    this.#flow = new FlowHarness(
      { service: this.#service, startPracticeConsumer: () => assert.fail() },
      isRemote,
    );
    this.#flow.code.change({ locations: topics.map((topic) => use('shop', 'writes', topic)) });
  }

  async open(): Promise<void> {
    this.#flow.live.watch(() => ({ openedTopics: topics, groups }));
    await this.#flow.open();
  }

  async read(): Promise<readonly ViewReading[]> {
    if (this.#isRemote) await this.#flow.tick();
    else await this.#pollChanges();
    const { snapshot, failure } = this.#flow.live;
    assert.ifError(failure);
    assert.ok(snapshot);
    assert.equal(
      snapshot.offsetsAt !== undefined,
      this.#isRemote,
      'only a remote cluster uses the scheduler',
    );
    return [
      { view: 'the side bar', levels: ['group', 'topic', 'partition'], lags: readSideBar(snapshot) },
      { view: 'the lens', levels: ['topic'], lags: readLenses(snapshot) },
      { view: 'Flow', levels: ['topic'], lags: this.#readFlow() },
      { view: 'Groups', levels: ['group', 'topic'], lags: await this.#readGroups(snapshot, ['']) },
      {
        view: 'Groups on one topic',
        levels: ['group', 'topic', 'partition'],
        lags: await this.#readGroups(snapshot, topics),
      },
    ];
  }

  async close(): Promise<void> {
    await this.#flow.close();
    await this.#service.close();
  }

  /** Unlike a refresh, a normal poll reads only what the cluster reports as changed. */
  async #pollChanges(): Promise<void> {
    await this.#flow.session.poll();
    // After a change is read twice, the next step depends only on the detection of its own change.
    for (let poll = 0; poll < 2; poll++) await this.#flow.live.updateDemand();
    this.#flow.session.onMetadataUpdate();
  }

  #readFlow(): readonly ShownLag[] {
    const { readings, edges } = this.#flow.last.graph;
    return [...readings, ...edges.flatMap((edge) => edge.readings)].map(
      ({ groupId, topic, waiting, isApproximate }) => ({
        group: groupId,
        topic,
        lag: waiting,
        isApproximate,
      }),
    );
  }

  async #readGroups(
    snapshot: ClusterSnapshot,
    watchedTopics: readonly string[],
  ): Promise<readonly ShownLag[]> {
    const source = this.#createGroupSource();
    const lags: ShownLag[] = [];
    for (const { groupId: group } of snapshot.groups) {
      for (const topic of watchedTopics) {
        const shown = await this.#watcher.poll(
          source,
          snapshot.cluster,
          { group, topic },
          () => new Map(),
          undefined,
          Date.now,
        );
        if (shown !== null) lags.push(...listSnapshotLags(shown, topic));
      }
    }
    return lags;
  }

  #createGroupSource(): GroupSource {
    const service = this.#service;
    const { live } = this.#flow;
    const common = { admin: service.admin, eddy: () => service.eddy() };
    if (!this.#isRemote)
      return {
        ...common,
        describeGroup: async (id) => (await live.cache.confirmGroup?.(id)) ?? live.describeGroup(id),
        offsets: async (names) => (await live.cache.confirmOffsets?.(names)) ?? service.offsets(names),
      };
    const scheduled = new ScheduledGroupSource(live);
    return {
      ...common,
      isScheduled: true,
      describeGroup: (id) => scheduled.describeGroup(id, Date.now()),
      offsets: async (names) => scheduled.getOffsets(names),
    };
  }
}

/** @param watchedTopic empty for the whole group */
function listSnapshotLags(snapshot: GroupTopicSnapshot, watchedTopic: string): readonly ShownLag[] {
  const toLag = ({ lag, isApproximate }: LagFields, topic?: string, partition?: number): ShownLag => ({
    group: snapshot.group,
    topic,
    partition,
    lag: lag ?? undefined,
    isApproximate,
  });
  return [
    toLag(snapshot, watchedTopic || undefined),
    toLag(snapshot.total),
    ...snapshot.topicRows.map((row) => toLag(row, row.topic)),
    ...snapshot.partitions.map((row) => toLag(row, row.topic, row.partition)),
  ];
}

/** Reads the rows of groups, of their partitions, and of the groups under each topic. */
function readSideBar(snapshot: ClusterSnapshot): readonly ShownLag[] {
  const state = { snapshot, failure: undefined, viewOptions: defaultViewOptions, diagnosis: noFindings };
  const rows = indexTree([...groupsTree(state, l10n).rows, ...buildTree(state)]);
  return [...rows.values()]
    .filter(({ id }) => /^(group|lag|reader) /.test(id))
    .map(({ target: { group = '', topic, partition }, view }) =>
      parseLag({ group, topic, partition }, view.description),
    );
}

function readLenses(snapshot: ClusterSnapshot): readonly ShownLag[] {
  return [...summarizeTopics(snapshot)].flatMap(([topic, summary]) =>
    [...consumerGroupsText(summary, l10n).matchAll(/(\w+): ([^·]+)/g)].map(([, group = '', text]) =>
      parseLag({ group, topic }, text),
    ),
  );
}

function parseLag(scope: LagScope, text = ''): ShownLag {
  const [, tilde, digits] =
    /(?<!time )lag (?:(~)?(\d+)|unknown)/.exec(text) ?? assert.fail(`"${text}" has no lag`);
  return {
    ...scope,
    lag: digits === undefined ? undefined : Number(digits),
    isApproximate: tilde !== undefined,
  };
}
