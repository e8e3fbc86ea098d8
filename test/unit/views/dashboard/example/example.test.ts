import assert from 'node:assert/strict';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import type { ClusterInfo, NewTopic } from '../../../../../src/client/model.ts';
import type { RecordToSend } from '../../../../../src/formats/messages/message.ts';
import { Activities } from '../../../../../src/services/clusters/live/activities.ts';
import { TemplateFunctionLoader } from '../../../../../src/services/run/templates.ts';
import { Example, type ExampleConnection } from '../../../../../src/views/dashboard/example/example.ts';
import { removeExample } from '../../../../../src/views/dashboard/example/exampleActions.ts';
import { PracticePool } from '../../../../../src/views/dashboard/groups/practicePool.ts';
import { partialService } from '../../../client/partialService.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { FakeConsumer } from '../fakeCluster.ts';

const name = 'ecommerce.order.event.created.v1';

describe('Example', () => {
  const clock = useFakeClock();
  let topics: { readonly name: string; readonly id: string }[];
  let topicCount: number;
  let sent: RecordToSend[];
  let groups: string[];
  let consumers: FakeConsumer[];
  let stored: Map<string, unknown>;
  let ticks: (() => void)[];
  let connection: ExampleConnection | undefined;
  let activities: Activities;
  let practice: PracticePool;
  let example: Example;

  beforeEach(() => {
    [topics, sent, groups, consumers, ticks] = [[], [], [], [], []];
    topicCount = 0;
    stored = new Map();
    connection = createConnection();
    activities = new Activities();
    practice = new PracticePool(activities, { snapshot: undefined });
    example = createExample();
  });

  const remove = () => removeExample(example, englishLocalizer);

  function createExample(): Example {
    return new Example({
      clusters: {
        get embedded(): boolean | undefined {
          return connection && true;
        },
        get current(): ExampleConnection | undefined {
          return connection;
        },
      },
      practice,
      activities,
      workspaceState: {
        get: (key) => stored.get(key),
        update: async (key, value) => void stored.set(key, value),
      },
      templates: new TemplateFunctionLoader(),
      every: (_milliseconds, tick) => {
        ticks.push(tick);
        return () => void ticks.splice(ticks.indexOf(tick), 1);
      },
      topicsChanged: async () => undefined,
    });
  }

  function createConnection(): ExampleConnection {
    const add = (topic: string): void => void topics.push({ name: topic, id: `id-${++topicCount}` });
    return {
      startPracticeConsumer: (options) => {
        const consumer = new FakeConsumer(options);
        consumers.push(consumer);
        groups.push(options.groupId);
        return consumer;
      },
      service: partialService({
        profile: { id: 'embedded', name: 'Embedded', bootstrapServers: [] },
        metadata: async () =>
          ({
            topics: topics.map((topic) => ({ ...topic })),
            brokers: [{}, {}, {}],
          }) as unknown as ClusterInfo,
        createTopic: async (topic: NewTopic) => add(topic.name),
        deleteTopics: async (names) => {
          topics = topics.filter((topic) => !names.includes(topic.name));
        },
        produce: async (records) => {
          await nextTurn();
          sent.push(...records);
          for (const { topic } of records)
            if (!topics.some((existing) => existing.name === topic)) add(topic);
          return records.map(({ topic }, offset) => ({
            topic,
            partition: 0,
            offset,
            inSync: 3,
            replicas: 3,
          }));
        },
        describeGroup: async () => ({ members: [] }) as never,
        admin: {
          removeMembers: async () => [],
          deleteGroups: async (ids) => {
            const missing = ids.filter((id) => !groups.includes(id));
            groups = groups.filter((group) => !ids.includes(group));
            return new Map(missing.map((id) => [id, { name: 'GROUP_ID_NOT_FOUND' } as never]));
          },
        },
      }),
    };
  }

  it('publishes orders keyed by their ID and starts one slow consumer', async () => {
    const view = await example.start();
    assert.deepEqual(view, { topic: name, group: 'eddy-example', messagesPerSecond: 20, isRunning: true });
    await example.start();
    assert.deepEqual([ticks.length, topics.length, consumers.length], [1, 1, 1]);
    assert.equal(consumers[0]?.state.messagesPerSecond, 15);
    await clock.advance(20);
    assert.equal(sent.length, 4);
    for (const { key, value } of sent) {
      const order: { readonly orderId: string } = JSON.parse(Buffer.from(value ?? []).toString());
      assert.equal(order.orderId, Buffer.from(key ?? []).toString());
    }
    assert.equal(new Set(sent.map(({ key }) => String(key))).size, 4);
  });

  it('reuses its topic after a stop, even in a later session', async () => {
    await example.start();
    example.stop();
    assert.deepEqual([ticks.length, example.view?.isRunning], [0, false]);
    example = createExample();
    assert.equal((await example.start())?.topic, name);
    assert.equal(topics.length, 1);
  });

  it('removes only its own topic and group, even with a send in flight', async () => {
    topics.push({ name, id: 'of a person' });
    assert.equal((await example.start())?.topic, 'ecommerce.order.event.created.v2');
    assert.deepEqual(await remove(), [
      'status',
      'The example was removed: its topic, its group and its traffic.',
    ]);
    assert.deepEqual(topics, [{ name, id: 'of a person' }]);
    assert.deepEqual([groups, ticks, example.view], [[], [], null]);
    assert.equal(consumers[0]?.state.phase, 'closed');
  });

  it('does not claim to have removed a topic that was deleted and created again', async () => {
    await example.start();
    topics = [{ name, id: 'created again' }];
    const [severity, text] = await remove();
    assert.equal(severity, 'info');
    assert.match(text, /Its topic had already been deleted/);
    assert.deepEqual([topics.length, groups, ticks], [1, [], []]);
  });

  it('says if there is nothing to remove', async () => {
    const nothing = ['status', 'There is no example to remove.'];
    assert.deepEqual(await remove(), nothing);
    connection = undefined;
    assert.deepEqual(await remove(), nothing);
  });

  it('stops when its cluster is replaced, and does not start without one', async () => {
    await example.start();
    await clock.advance(20);
    connection = createConnection();
    assert.equal(example.view, null);
    for (const tick of ticks) tick();
    await clock.advance(10);
    assert.equal(ticks.length, 0);
    connection = undefined;
    assert.equal(await example.start(), null);
  });
});
