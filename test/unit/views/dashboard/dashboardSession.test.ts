import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { processZones } from '../../../../src/base/time/timeZone.ts';
import { getDenialMemory } from '../../../../src/client/connection/denialMemory.ts';
import { KafkaError, localError } from '../../../../src/client/errors.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { noClients } from '../../../../src/services/clusters/embedded/clientWatcher.ts';
import { ClusterEvents } from '../../../../src/services/clusters/embedded/clusterEvents.ts';
import type { EmbeddedClusterControl } from '../../../../src/services/clusters/embedded/embeddedClusterControl.ts';
import { Activities } from '../../../../src/services/clusters/live/activities.ts';
import type { Demand } from '../../../../src/services/clusters/live/demand.ts';
import { LiveCluster } from '../../../../src/services/clusters/live/liveCluster.ts';
import { LiveFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import type {
  DashboardRequest,
  DashboardUpdate,
  Draft,
  GroupTopicSnapshot,
} from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { DashboardSession } from '../../../../src/views/dashboard/dashboardSession.ts';
import { DashboardViewState } from '../../../../src/views/dashboard/dashboardViewState.ts';
import { PracticePool } from '../../../../src/views/dashboard/groups/practicePool.ts';
import { SendFollower } from '../../../../src/views/dashboard/progress/sendFollower.ts';
import { PublishHistory } from '../../../../src/views/dashboard/publish/publishHistory.ts';
import { getSourceId } from '../../../../src/views/dashboard/publish/sentMarks.ts';
import { createDeferred } from '../../deferred.ts';
import { countingFunctions } from '../../formats/kafkaFile/countingFunctions.ts';
import { FakeCluster } from './fakeCluster.ts';
import { FakeFlowCode } from './flow/fakeFlowCode.ts';
import { noSchemas } from './messages/noSchemas.ts';
import { noDialogs, traceDialogs } from './messages/recordFixtures.ts';
import { formSchemas } from './publish/formSchemas.ts';
import { noTestMessages } from './publish/noTestMessages.ts';

const topic = 'ecommerce.order.event.created.v1';
const watch = { group: 'billing', topic };
const draft: Draft = {
  topic,
  key: '',
  value: '{}',
  tombstone: false,
  headers: [],
  partition: null,
  copies: 30,
  keyFormat: '',
  valueFormat: '',
  timestamp: '',
  acks: '',
  every: '',
  stopAfter: null,
};

const embedded: EmbeddedClusterControl = {
  nodes: [],
  events: new ClusterEvents(),
  changeNode: async () => undefined,
  traceRequests: async () => undefined,
  findPublishers: async () => [],
  clients: [],
  refreshNodes: async () => [],
};

describe('DashboardSession', () => {
  let cluster: FakeCluster;
  let selectedCluster: string;
  let running: boolean;
  let posted: DashboardUpdate[];
  let clock: number;
  let live: LiveCluster;
  /** Notifies the session that the connection has changed or closed. */
  let fireConnectionChange: () => void;
  let session: DashboardSession;
  let creationError: string | undefined;
  let prompts: (readonly [group: string, waiting: number])[];
  let isAllowed: boolean;
  let isEmbedded: boolean;
  let clipboard: string;
  let ticks: (() => void)[];
  let activities: Activities;
  /** The content of the large value store. */
  let storedValue: string;
  let updateState: (key: string) => Promise<void>;
  let templatesLoaded: Promise<void>;
  let abortTransaction: (transactionalId: string) => Promise<void>;

  beforeEach(() => {
    prompts = [];
    isAllowed = true;
    isEmbedded = false;
    cluster = new FakeCluster();
    cluster.topics.set(topic, [10, 20, 30]);
    cluster.topics.set('__consumer_offsets', [0]);
    cluster.committed.set('billing', [10, 15, 30]);
    running = true;
    selectedCluster = 'embedded';
    posted = [];
    clock = 1_000_000;
    activities = new Activities();
    storedValue = '';
    updateState = async () => {};
    creationError = undefined;
    [clipboard, ticks] = ['', []];
    templatesLoaded = Promise.resolve();
    live = new LiveCluster({
      get current() {
        return running ? cluster.connection : undefined;
      },
      remote: {},
      control: undefined,
      onDidChange: (listener) => {
        fireConnectionChange = listener;
        return { dispose: () => undefined };
      },
      onDidChangeStatus: () => ({ dispose: () => undefined }),
    });
    const publishHistory = new PublishHistory();
    session = new DashboardSession({
      live,
      translations: { Topic: '토픽' },
      language: 'en',
      capabilities: [],
      l10n: englishFormatter,
      zones: processZones,
      setPageZone: () => {},
      connection: () => (running ? cluster.connection : undefined),
      post: (message) => posted.push(structuredClone(message)),
      savePageState: async () => undefined,
      rules: { check: () => null, validateCreation: () => creationError },
      topicDefaults: () => ({ partitions: 4, replicas: 3 }),
      clusters: () => ({ selected: selectedCluster, all: [] }),
      selectCluster: async (id) => {
        selectedCluster = id;
      },
      startCluster: async () => {
        running = true;
        fireConnectionChange();
      },
      explainNaming: () => undefined,
      loadTemplates: async () => {
        await templatesLoaded;
        return countingFunctions();
      },
      problemText: ({ code }) => code,
      formSchemas: formSchemas(),
      createDecoder: noSchemas.createDecoder,
      findPayloads: async () => undefined,
      openCode: async () => undefined,
      isExampleTopic: () => false,
      confirmMany: async () => true,
      noProducerText: 'no producer',
      readClipboard: async () => clipboard,
      publishFile: async () => {},
      every: (_milliseconds, tick) => {
        ticks.push(tick);
        return () => ticks.splice(0);
      },
      flowCode: new FakeFlowCode(),
      editFocus: async () => undefined,
      assignToService: async () => undefined,
      denyClaims: async () => undefined,
      restoreDenials: async () => undefined,
      confirmNewTopics: async () => true,
      findings: new LiveFindings(),
      findingAction: async () => undefined,
      promptForTopic: async () => undefined,
      deleteTemporaryGroups: async () => undefined,
      holdConsumers: async () => undefined,
      groupAction: async () => undefined,
      practice: new PracticePool(activities, live),
      activities,
      publishHistory,
      sendFollower: new SendFollower({
        publishHistory,
        clusters: { current: undefined },
        live,
        l10n: englishFormatter,
      }),
      largeValueStore: {
        read: async () => storedValue,
        write: async (value) => {
          storedValue = value;
        },
      },
      example: { view: null, onDidChange: () => ({ dispose: () => undefined }) },
      exampleAction: async () => undefined,
      confirmSkip: async () => true,
      confirmJoinGroup: async (group, waiting) => {
        prompts.push([group, waiting]);
        return isAllowed;
      },
      embedded: () => (isEmbedded ? embedded : undefined),
      control: () =>
        isEmbedded
          ? { ...embedded, listClients: async () => noClients, readReplicas: async () => undefined }
          : undefined,
      shown: new DashboardViewState(),
      chooseFault: async () => undefined,
      abortTransaction: (transactionalId) => abortTransaction(transactionalId),
      openJson: async () => undefined,
      formatFault: ({ api }) => api,
      topicSchemas: noSchemas,
      testMessages: noTestMessages,
      showMessageDiff: async () => {},
      chooseExport: async () => undefined,
      sendBackDialogs: noDialogs,
      workspaceState: { get: () => undefined, update: (key) => updateState(key) },
      pickFilter: async () => undefined,
      traceDialogs,
      pickColumn: async () => undefined,
      copyText: async () => undefined,
      refreshExplorer: () => undefined,
      now: () => clock,
    });
  });

  afterEach(() => live.dispose());

  function send(message: DashboardRequest): Promise<void> {
    return session.receive(JSON.parse(JSON.stringify(message)));
  }

  /** Sends the requests that a new page sends when it loads. */
  async function openPage(watched = watch): Promise<void> {
    await send({ type: 'watch', watch: watched });
    await send({ type: 'ready', view: 'groups' });
  }

  async function tick(): Promise<void> {
    clock += 1_000;
    await session.poll();
  }

  function last<T extends DashboardUpdate['type']>(type: T): Extract<DashboardUpdate, { type: T }> {
    const update = posted.findLast((message) => message.type === type);
    assert.ok(update !== undefined, `no ${type} was posted`);
    return update as Extract<DashboardUpdate, { type: T }>;
  }

  function snapshot(): GroupTopicSnapshot {
    const { group } = last('group');
    assert.ok(group);
    return group;
  }

  it('ignores a repeated action until the first has ended, also by a failure', async () => {
    const dialog = createDeferred();
    const opened: string[] = [];
    abortTransaction = (transactionalId) => {
      opened.push(transactionalId);
      return dialog.promise.then(() => Promise.reject(new Error('No coordinator.')));
    };
    const abort = (transactionalId: string) => send({ type: 'abortTransaction', transactionalId });
    const clicks = ['a', 'a', 'b'].map(abort);
    dialog.resolve();
    await Promise.all(clicks);
    await abort('a');
    assert.deepEqual(opened, ['a', 'b', 'a']);
  });

  it('forgets the denial of a group after Try again or a reload, but not when an error is dismissed', async () => {
    await openPage();
    const memory = getDenialMemory(cluster.connection.service.profile);
    const permission = { operation: 'Describe', group: watch.group } as const;
    const isDeniedAfter = async (request: DashboardRequest): Promise<boolean> => {
      memory.record(permission, errorCodes.GROUP_AUTHORIZATION_FAILED);
      await send(request);
      return memory.find(permission) !== undefined;
    };
    assert.equal(await isDeniedAfter({ type: 'dismissError' }), true);
    assert.equal(await isDeniedAfter({ type: 'watch', watch }), false);
    assert.equal(await isDeniedAfter({ type: 'retry' }), false);
  });

  it('reports a group authorization error on the group, not as a dashboard error', async () => {
    const error = new KafkaError({
      code: 30,
      name: 'GROUP_AUTHORIZATION_FAILED',
      retriable: false,
      message: 'No Describe permission on group "billing".',
    });
    cluster.describeGroupError = error;
    await openPage();
    const { name, message } = error;
    assert.deepEqual(last('group'), { type: 'group', group: null, failure: { name, message } });
    assert.equal(
      posted.some((item) => item.type === 'error' && item.error !== null),
      false,
    );
  });

  it('shows a coordinator error only in views that display the watched group', async () => {
    await openPage();
    cluster.describeGroupError = localError('NETWORK', 'refused');
    await send({ type: 'openView', view: 'cluster' });
    assert.equal(last('error').error, null);
    await send({ type: 'openView', view: 'groups' });
    assert.equal(last('error').error?.name, 'NETWORK');
  });

  it('reports a cluster switch first, and then sends even unchanged data again', async () => {
    await openPage();
    posted.length = 0;
    await send({ type: 'selectCluster', id: 'other' });
    assert.equal(posted[0]?.type, 'clusters');
    const types: readonly string[] = posted.map(({ type }) => type);
    for (const type of ['cluster', 'records', 'recordRows', 'draftInfo', 'group', 'findings', 'example'])
      assert.ok(types.includes(type), type);
  });

  it('sends the translations, the cluster and the watched group to a new page', async () => {
    await openPage();
    assert.deepEqual(last('init').translations, { Topic: '토픽' });
    assert.deepEqual(last('cluster').cluster.topics, [
      { name: topic, id: session.cluster?.topics[0]?.id, partitions: 3 },
    ]);
    assert.deepEqual(
      snapshot().partitions.map((row) => row.lag),
      [0, 5, 0],
    );
    assert.equal(snapshot().reset, true);
  });

  it('names the cluster before any state that a page would drop on a switch', async () => {
    await openPage();
    posted.length = 0;
    session.show({ type: 'show', view: 'groups' });
    await session.receive({ type: 'ready', view: 'groups' });
    const types = posted.slice(0, 5).map(({ type }) => type);
    assert.deepEqual(types, ['clusters', 'show', 'init', 'timeZone', 'clusters']);
  });

  it('sends only new chart points, and all points to a new page', async () => {
    await openPage();
    await tick();
    await tick();
    assert.equal(snapshot().reset, false);
    assert.equal(snapshot().points.length, 1);
    await openPage();
    assert.equal(snapshot().reset, true);
    assert.equal(snapshot().points.length, 3);
  });

  it('does not repeat unchanged updates', async () => {
    await openPage();
    const before = posted.filter((message) => message.type !== 'group').length;
    await tick();
    await tick();
    await tick();
    assert.equal(posted.filter((message) => message.type !== 'group').length, before);
  });

  it('coalesces overlapping polls into one more poll', async () => {
    await openPage();
    const start = cluster.requestCount;
    await session.poll();
    const before = cluster.requestCount;
    clock += 500;
    await Promise.all([session.poll(), session.poll(), session.poll()]);
    assert.ok(before > start);
    assert.equal(cluster.requestCount - before, 2 * (before - start));
  });

  it("reports whether a draft's topic exists and which partition its key maps to", async () => {
    await openPage();
    await send({ type: 'inspect', topic, key: 'order-1', keyFormat: '' });
    assert.equal(last('draftInfo').info.exists, true);
    assert.ok([0, 1, 2].includes(last('draftInfo').info.keyPartition ?? -1));
    await send({ type: 'inspect', topic: 'orderCreated', key: '', keyFormat: '' });
    const { exists, partitions, replicas, keyPartition } = last('draftInfo').info;
    assert.deepEqual(
      { exists, partitions, replicas, keyPartition },
      { exists: false, partitions: 4, replicas: 3, keyPartition: null },
    );
  });

  it('maps a key with a template to the only partition of a topic', async () => {
    cluster.topics.set('single', [0]);
    await openPage();
    await send({ type: 'inspect', topic: 'single', key: '{{number.int}}', keyFormat: '' });
    const { keyVaries, keyPartition } = last('draftInfo').info;
    assert.deepEqual({ keyVaries, keyPartition }, { keyVaries: false, keyPartition: 0 });
  });

  it('creates a topic unless the naming rules reject it', async () => {
    await openPage();
    creationError = 'The team says no.';
    await send({ type: 'inspect', topic: 'orderCreated', key: '', keyFormat: '' });
    assert.equal(last('draftInfo').info.creationError, creationError);
    await send({ type: 'createTopic', topic: 'orderCreated' });
    assert.equal(cluster.topics.has('orderCreated'), false);
    creationError = undefined;
    [clipboard, ticks] = ['', []];
    await send({ type: 'createTopic', topic: 'orderCreated' });
    assert.equal(cluster.topics.get('orderCreated')?.length, 4);
    assert.equal(last('draftInfo').info.exists, true);
  });

  it("starts the cluster and creates a listener's topic before it publishes", async () => {
    running = false;
    await openPage();
    await send({ type: 'publish', id: 'one', draft: { ...draft, topic: 'shipped' }, setsUp: true });
    assert.equal(cluster.topics.get('shipped')?.length, 4);
    assert.deepEqual([last('sends').finished, last('sends').sends[0]?.error], ['one', null]);
  });

  it("reports why a listener's topic cannot be created", async () => {
    await openPage();
    creationError = 'The team says no.';
    await send({ type: 'publish', id: 'one', draft: { ...draft, topic: 'shipped' }, setsUp: true });
    assert.equal(cluster.topics.has('shipped'), false);
    assert.equal(last('draftProblems').problems[0]?.message, 'No message was published. The team says no.');
  });

  it("stores the mark of a draft's dead letter before it publishes the draft", async () => {
    await openPage();
    const sourceId = getSourceId(await cluster.connection.service.metadata(), 'failed');
    const deadLetter = { sourceId, topic: 'failed', partition: 0, offset: 4, timestamp: 1, target: topic };
    let endOffsetsAtMark: unknown;
    updateState = async (key) => {
      await setImmediate();
      if (key === 'eddy.messages.sentBack') endOffsetsAtMark = structuredClone(cluster.topics.get(topic));
    };
    await send({ type: 'publish', id: 'one', draft: { ...draft, deadLetter } });
    assert.deepEqual(endOffsetsAtMark, [10, 20, 30]);
    assert.deepEqual(cluster.topics.get(topic), [20, 30, 40]);
  });

  it('publishes copies and keeps the history for the next page', async () => {
    await openPage();
    await send({ type: 'publish', id: 'one', draft });
    assert.equal(last('sends').finished, 'one');
    assert.deepEqual(last('sends').sends[0]?.partitions, [
      { partition: 0, first: 10, last: 19, count: 10 },
      { partition: 1, first: 20, last: 29, count: 10 },
      { partition: 2, first: 30, last: 39, count: 10 },
    ]);
    await openPage();
    assert.equal(last('sends').sends.length, 1);
    await send({ type: 'clearSends' });
    assert.equal(last('sends').sends.length, 0);
  });

  it('marks the path of a published message when Flow is opened', async () => {
    await openPage();
    await send({ type: 'publish', id: 'one', draft });
    assert.ok(posted.every(({ type }) => type !== 'flow' && type !== 'flowPath'));
    await send({ type: 'openView', view: 'flow' });
    await live.refresh();
    const topicNode = last('flow').graph.nodes.find(({ name }) => name === topic);
    assert.deepEqual(last('flowPath').path?.nodeIds, [topicNode?.id]);
  });

  it('reports a failed publish in the history, not as a dashboard error', async () => {
    await openPage();
    cluster.isDown = true;
    await send({ type: 'publish', id: 'two', draft });
    assert.equal(last('sends').sends[0]?.error?.name, 'NETWORK');
    assert.equal(last('error').error, null);
  });

  it('cancels a pending publish and lists it as cancelled', async () => {
    await openPage();
    cluster.produceHangs = true;
    const publishing = send({ type: 'publish', id: 'three', draft });
    await setImmediate();
    await send({ type: 'cancelPublish', id: 'another' });
    await send({ type: 'cancelPublish', id: 'three' });
    await publishing;
    assert.deepEqual([last('sends').finished, last('sends').sends[0]?.error?.name], ['three', 'CANCELLED']);
  });

  it('reports since when the cluster has been unreachable, and clears the error on recovery', async () => {
    await openPage();
    cluster.isDown = true;
    await tick();
    const since = clock;
    await tick();
    assert.deepEqual(last('error').error, {
      source: 'poll',
      name: 'NETWORK',
      message: 'nobody answers',
      since,
    });
    cluster.isDown = false;
    await tick();
    assert.equal(last('error').error, null);
  });

  it('keeps an action error across successful polls until the input changes', async () => {
    await openPage();
    await send({ type: 'inspect', topic: 'x.y', key: '', keyFormat: '' });
    cluster.isDown = true;
    await send({ type: 'createTopic', topic: 'x.y' });
    cluster.isDown = false;
    await tick();
    assert.equal(last('error').error?.source, 'action');
    await send({ type: 'inspect', topic: 'x.z', key: '', keyFormat: '' });
    assert.equal(last('error').error, null);
  });

  it('reports the invalid fields of a draft and publishes nothing', async () => {
    await openPage();
    await send({ type: 'publish', id: 'p', draft: { ...draft, key: '{{no.such}}', timestamp: 'noon' } });
    const { id, problems } = last('draftProblems');
    assert.deepEqual(
      [id, ...problems.map(({ field, message }) => `${field} ${message}`)],
      ['p', 'key template', 'timestamp pragma'],
    );
    assert.deepEqual(last('sends').sends, []);
  });

  it('restores a large value for a new page once all its parts have arrived', async () => {
    const value = 'x'.repeat(300_000);
    const storePart = (from: number, until: number) =>
      send({ type: 'storeLargeValue', part: value.slice(from, until), from, length: value.length });
    const countUpdates = () => posted.filter(({ type }) => type === 'largeValue').length;
    await storePart(0, 200_000);
    await openPage();
    assert.equal(countUpdates(), 0);
    await storePart(200_000, 300_000);
    await openPage();
    assert.equal(last('largeValue').value, value);
    await send({ type: 'storeLargeValue', part: '', from: 0, length: 0 });
    await openPage();
    assert.equal(countUpdates(), 1);
  });

  it('publishes on a schedule until stopped, as a single history entry', async () => {
    await openPage();
    await send({ type: 'schedule', id: 's', draft: { ...draft, copies: 2, every: '3s' } });
    await setImmediate();
    for (const tick of ticks) tick();
    await setImmediate();
    const { schedule } = last('schedule');
    assert.deepEqual([schedule?.intervalMs, schedule?.sent], [3_000, 4]);
    assert.equal(last('sends').sends.length, 1);
    await send({ type: 'stopSchedule' });
    assert.equal(last('schedule').schedule, null);
    assert.equal(ticks.length, 0);
  });

  describe('with a suggested key', () => {
    const suggestedIds = [{ field: 'key', name: 'key', id: 'o-5', group: 0, mode: 'new' }] as const;
    const order: Draft = { ...draft, copies: 1, key: 'o-5', suggestedIds };

    it('sends it even if it is used, and posts the next key before the result', async () => {
      await openPage();
      for (const id of ['first', 'second']) {
        await send({ type: 'publish', id, draft: order });
        assert.deepEqual([last('sends').sends[0]?.key, last('nextIds').changes[0]?.nextId], ['o-5', 'o-6']);
        assert.ok(posted.indexOf(last('nextIds')) < posted.indexOf(last('sends')));
      }
    });

    it('posts no next key after a failed send', async () => {
      await openPage();
      cluster.produceHangs = true;
      const sending = send({ type: 'publish', id: 'p', draft: order });
      await setImmediate();
      await send({ type: 'cancelPublish', id: 'p' });
      await sending;
      assert.equal(last('sends').sends[0]?.error?.name, 'CANCELLED');
      assert.ok(!posted.some(({ type }) => type === 'nextIds'));
    });

    it('starts a schedule with it, and continues the counter', async () => {
      await openPage();
      await send({ type: 'schedule', id: 's', draft: { ...order, every: '3s' } });
      await setImmediate();
      for (const tick of ticks) tick();
      await setImmediate();
      await send({ type: 'stopSchedule' });
      assert.deepEqual([last('sends').sends[0]?.key, last('nextIds').changes[0]?.nextId], ['o-5', 'o-7']);
    });
  });

  it('lets a pending send finish when its schedule stops, and reports the result', async () => {
    await openPage();
    cluster.produceHangs = true;
    await send({ type: 'schedule', id: 's', draft: { ...draft, every: '3s' } });
    await setImmediate();
    await send({ type: 'stopSchedule' });
    assert.deepEqual([last('schedule').schedule?.isStopping, ticks.length], [true, 0]);
    await send({ type: 'cancelPublish', id: 's' });
    await setImmediate();
    assert.deepEqual([last('schedule').schedule, last('sends').finished], [null, 's']);
    assert.equal(last('sends').sends[0]?.error?.name, 'CANCELLED');
  });

  it('keeps activities running while the dashboard is closed, until they are stopped', async () => {
    await openPage();
    await send({ type: 'schedule', id: 's', draft: { ...draft, copies: 1, every: '3s' } });
    await send({ type: 'practice', watch, protocol: 'classic', count: 2 });
    session.setVisible(false);
    await setImmediate();
    for (const tick of ticks) tick();
    await setImmediate();
    assert.deepEqual(
      activities.running.map(({ activity }) => activity),
      [
        { kind: 'schedule', topic, interval: 3_000 },
        {
          kind: 'practice',
          group: 'billing',
          topic,
          protocol: 'classic',
          consumers: 2,
          messagesPerSecond: 50,
        },
      ],
    );
    session.setVisible(true);
    await openPage();
    assert.deepEqual([last('schedule').schedule?.sent, last('practice').practice.consumers.length], [2, 2]);
    for (const { stop } of activities.running) stop();
    assert.deepEqual([last('schedule').schedule, last('practice').practice.consumers], [null, []]);
    assert.deepEqual(activities.running, []);
  });

  it('stops background activities when the cluster stops', async () => {
    await openPage();
    await send({ type: 'schedule', id: 's', draft: { ...draft, every: '3s' } });
    await send({ type: 'practice', watch, protocol: 'classic', count: 2 });
    session.setVisible(false);
    running = false;
    await session.syncConnection();
    assert.deepEqual([activities.running, ticks.length], [[], 0]);
  });

  it('stops a schedule when the connection closes', async () => {
    await openPage();
    await send({ type: 'schedule', id: 's', draft: { ...draft, every: '3s' } });
    running = false;
    fireConnectionChange();
    await tick();
    assert.equal(last('schedule').schedule, null);
    assert.equal(ticks.length, 0);
  });

  it('publishes and schedules nothing if the cluster changes while templates load', async () => {
    await openPage();
    for (const type of ['publish', 'schedule'] as const) {
      let load: () => void = () => undefined;
      templatesLoaded = new Promise((resolve) => {
        load = resolve;
      });
      const pending = send({ type, id: type, draft: { ...draft, key: '{{number.int}}', every: '3s' } });
      const other = new FakeCluster();
      other.topics.set(topic, [10, 20, 30]);
      cluster = other;
      fireConnectionChange();
      await tick();
      load();
      await pending;
      assert.deepEqual([other.topics.get(topic), ticks.length], [[10, 20, 30], 0], type);
      assert.match(JSON.stringify(last('draftProblems')), new RegExp(`"id":"${type}".*cluster was switched`));
    }
  });

  it('starts no schedule after the session is closed', async () => {
    await openPage();
    let load: () => void = () => undefined;
    templatesLoaded = new Promise((resolve) => {
      load = resolve;
    });
    const pending = send({
      type: 'schedule',
      id: 's',
      draft: { ...draft, key: '{{number.int}}', every: '3s' },
    });
    await session.close();
    load();
    await pending;
    assert.equal(ticks.length, 0);
    assert.deepEqual(cluster.topics.get(topic), [10, 20, 30]);
  });

  it('reports the result of a failing schedule before clearing it', async () => {
    await openPage();
    cluster.isDown = true;
    await send({ type: 'schedule', id: 's', draft: { ...draft, every: '3s' } });
    await setImmediate();
    for (let round = 0; round < 4; round++) {
      for (const tick of ticks) tick();
      await setImmediate();
    }
    assert.equal(ticks.length, 0);
    const finished = posted.findLastIndex((item) => item.type === 'sends' && item.finished === 's');
    const cleared = posted.findLastIndex((item) => item.type === 'schedule' && item.schedule === null);
    assert.ok(finished !== -1 && finished < cleared, `${finished} ${cleared}`);
  });

  it('pastes a .kafka block into the form', async () => {
    clipboard = 'PRODUCER\ntopic: a.b\nkey: k\nvalue-format: long\n12\n###\n';
    await send({ type: 'pasteKafka' });
    const { draft: pasted } = last('draft');
    assert.deepEqual(
      [pasted.topic, pasted.key, pasted.value, pasted.valueFormat],
      ['a.b', 'k', '12', 'long'],
    );
    clipboard = 'nothing';
    await send({ type: 'pasteKafka' });
    assert.deepEqual(last('draftProblems').problems, [{ field: null, message: 'no producer' }]);
  });

  it('starts practice consumers in a new cluster whose coordinator is not ready', async () => {
    isEmbedded = true;
    await openPage();
    cluster.describeGroupError = localError('NETWORK', 'refused');
    await send({ type: 'practice', watch: { group: 'practice', topic }, protocol: 'classic', count: 1 });
    assert.equal(last('practice').practice.consumers.length, 1);
  });

  it("prompts once before practice consumers join an application's group", async () => {
    await openPage();
    cluster.committed.set(watch.group, [0]);
    isAllowed = false;
    await send({ type: 'practice', watch, protocol: 'classic', count: 1 });
    assert.deepEqual([prompts.length, last('practice').practice.consumers], [1, []]);
    assert.equal(last('practice').rejected, true);
    assert.equal(prompts[0]?.[0], watch.group);
    isAllowed = true;
    await send({ type: 'practice', watch, protocol: 'classic', count: 1 });
    await send({ type: 'practice', watch, protocol: 'classic', count: 2 });
    assert.deepEqual([prompts.length, last('practice').practice.consumers.length], [2, 2]);
  });

  it("does not prompt for a group that has only another window's practice consumers", async () => {
    const member = { memberId: 'm1', clientId: 'practice-1', host: '/127.0.0.1', assignment: [] };
    cluster.members = [member];
    await openPage();
    await send({ type: 'practice', watch: { group: 'practice', topic }, protocol: 'classic', count: 1 });
    assert.deepEqual([prompts, last('practice').practice.consumers.length], [[], 1]);
  });

  it('prompts before joining an empty practice group on an attached cluster', async () => {
    isEmbedded = false;
    await openPage();
    await send({ type: 'practice', watch: { group: 'practice', topic }, protocol: 'classic', count: 1 });
    assert.equal(prompts.length, 1);
  });

  it('runs practice consumers and marks them in the group', async () => {
    await openPage({ group: '', topic: '' });
    await send({ type: 'practice', watch, protocol: 'classic', count: 2 });
    assert.deepEqual(
      last('practice').practice.consumers.map((row) => row.name),
      ['practice-1', 'practice-2'],
    );
    cluster.members = [{ memberId: 'm1', clientId: 'practice-1', host: '/127.0.0.1', assignment: [] }];
    await tick();
    assert.equal(snapshot().consumers[0]?.practice, true);
    await send({ type: 'practiceRate', name: 'practice-1', messagesPerSecond: 7 });
    await tick();
    assert.equal(snapshot().consumers[0]?.messagesPerSecond, 7);
  });

  it("recognizes another window's practice consumers", async () => {
    const member = { memberId: 'm1', host: '/127.0.0.1', assignment: [] };
    cluster.members = [
      { ...member, clientId: 'practice-1' },
      { ...member, memberId: 'm2', clientId: 'app' },
    ];
    await openPage();
    assert.deepEqual(
      snapshot().consumers.map(({ name, practice, messagesPerSecond }) => [
        name,
        practice,
        messagesPerSecond,
      ]),
      [
        ['app', false, null],
        ['practice-1', true, null],
      ],
    );
    await send({ type: 'practice', watch, protocol: 'classic', count: 1 });
    assert.deepEqual(
      last('practice').practice.consumers.map(({ name }) => name),
      ['practice-2'],
    );
  });

  it('keeps the previous assignments during a rebalance', async () => {
    const assigned = {
      memberId: 'm1',
      clientId: 'a',
      host: '/h',
      assignment: [{ topic, partitions: [0, 1, 2] }],
    };
    cluster.members = [assigned];
    await openPage();
    cluster.state = 'PreparingRebalance';
    cluster.members = [
      { ...assigned, assignment: [] },
      { memberId: 'm2', clientId: 'b', host: '/h', assignment: [] },
    ];
    await tick();
    await tick();
    assert.deepEqual(
      snapshot().consumers.map((row) => row.partitions.length),
      [3, 0],
    );
    assert.deepEqual(
      snapshot().events.map((event) => event.kind === 'joined' && event.names),
      [['b']],
    );
  });

  it('reports a stopped cluster and resets the history for the next one', async () => {
    await openPage();
    await send({ type: 'practice', watch, protocol: 'classic', count: 1 });
    running = false;
    fireConnectionChange();
    await tick();
    assert.equal(last('cluster').cluster.status, 'stopped');
    assert.equal(last('practice').practice.consumers.length, 0);
    await send({ type: 'startCluster' });
    assert.equal(last('cluster').cluster.status, 'running');
    assert.equal(snapshot().reset, true);
    assert.equal(snapshot().points.length, 1);
  });

  it('posts no snapshot for a group without topics', async () => {
    cluster.committed.delete('billing');
    await openPage({ group: 'billing', topic: '' });
    assert.equal(last('group').group, null);
  });

  describe('on a shared cluster', () => {
    let getDemand: () => Demand | undefined;

    /** Replaces the snapshot, like a round of the scheduler. */
    async function runRound(): Promise<void> {
      const { service } = cluster.connection;
      const groups = (await service.describeGroups()).map((group) => ({ ...group, at: clock }));
      const times = { at: clock, topicsAt: clock, offsetsAt: new Map() };
      const value = {
        ...times,
        cluster: await service.metadata(),
        groups,
        offsets: [],
        withoutMajority: false,
      };
      Object.defineProperty(live, 'snapshot', { value, configurable: true });
      cluster.requestCount = 0;
    }

    beforeEach(async () => {
      await live.refresh();
      const watching = mock.method(live, 'watch', () => ({ dispose: () => undefined }));
      getDemand = () => watching.mock.calls[0]?.arguments[0]?.([], []);
      await runRound();
    });
    afterEach(() => mock.restoreAll());

    it('declares the group only while it is shown, and sends no requests for it', async () => {
      await openPage();
      await tick();
      assert.equal(cluster.requestCount, 0);
      assert.deepEqual(getDemand()?.openedGroups, ['billing']);
      await send({ type: 'openView', view: 'publish' });
      assert.deepEqual(getDemand()?.openedGroups, []);
      assert.deepEqual(last('cluster').cluster.shared, { topicsAt: 1_000_000 });
      assert.equal(last('cluster').cluster.defaultGroup, undefined);
    });

    it('adds one connected chart point per round', async () => {
      await openPage();
      await tick();
      assert.equal(snapshot().points.length, 0);
      clock += 7_000;
      cluster.topics.set(topic, [90, 20, 30]);
      await runRound();
      await tick();
      const [point] = snapshot().points;
      assert.deepEqual([point?.at, point?.isConnected, point?.produced], [1_008_000, true, 10]);
    });

    it('repeats neither the look-up of an unlisted group nor the requests of the Cluster view', async () => {
      const quorum = mock.method(cluster.connection.service.admin, 'describeQuorum');
      const lookup = mock.method(live, 'describeGroup');
      await openPage({ group: 'unlisted', topic });
      await tick();
      await send({ type: 'openView', view: 'cluster' });
      for (let second = 0; second < 20; second++) await tick();
      assert.deepEqual([lookup.mock.callCount(), quorum.mock.callCount()], [1, 1]);
    });
  });

  it('ignores invalid requests', async () => {
    await session.receive({ type: 'publish', id: 'x', draft: { ...draft, copies: 1e9 } });
    await session.receive('publish');
    assert.deepEqual(posted, []);
  });
});
