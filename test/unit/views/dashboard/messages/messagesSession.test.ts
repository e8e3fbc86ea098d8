import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { processZones } from '../../../../../src/base/time/timeZone.ts';
import { RecordDecoder } from '../../../../../src/client/formats/recordDecoder.ts';
import type { Transaction } from '../../../../../src/formats/messages/message.ts';
import type {
  DashboardRequest,
  DashboardUpdate,
  DashboardViewId,
} from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { DashboardViewState } from '../../../../../src/views/dashboard/dashboardViewState.ts';
import type { MessagesState } from '../../../../../src/views/dashboard/messages/messagesProtocol.ts';
import type { MessagesFrom } from '../../../../../src/views/dashboard/messages/messagesRequests.ts';
import { MessagesSession } from '../../../../../src/views/dashboard/messages/messagesSession.ts';
import type { ExportChoices } from '../../../../../src/views/dashboard/messages/runExport.ts';
import type { DashboardFrame } from '../../../../../src/views/dashboard/viewSession.ts';
import { avroOrder, bytes, FakeRegistry, orderJson } from '../../../client/schemas/orders.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { formSchemas } from '../publish/formSchemas.ts';
import { noTestMessages } from '../publish/noTestMessages.ts';
import { noSchemas } from './noSchemas.ts';
import { noDialogs, record, traceDialogs } from './recordFixtures.ts';

const position = (offset: number, partition = 0) => ({ topic: 'orders', partition, offset });

describe('MessagesSession', () => {
  const clock = useFakeClock();
  let cluster: FakeCluster;
  let session: MessagesSession;
  let posted: DashboardUpdate[];
  let copied: string[];
  let registry: FakeRegistry;
  let offered: ExportChoices[];
  let stored: Map<string, unknown>;
  let fields: readonly string[];
  let frame: { -readonly [Key in keyof DashboardFrame]: DashboardFrame[Key] };

  beforeEach(async () => {
    cluster = new FakeCluster();
    cluster.topics.set('orders', [0, 0]);
    posted = [];
    copied = [];
    registry = new FakeRegistry();
    offered = [];
    stored = new Map();
    const post = (message: DashboardUpdate): void => void posted.push(structuredClone(message));
    frame = {
      connection: cluster.connection,
      cluster: await cluster.connection.service.metadata(),
      view: 'messages',
      post,
      postIfChanged: post,
      isTopicDenied: () => false,
      clearActionError: () => undefined,
      poll: async () => undefined,
      notifyActivity: () => undefined,
      refreshMetadata: async () => undefined,
      now: () => 2_000_000,
    };
    session = new MessagesSession(frame, {
      shown: new DashboardViewState(),
      zones: processZones,
      formSchemas: {
        ...formSchemas(),
        openTopic(target) {
          // The check against the cluster file would prompt for Apply, although nothing is published.
          assert.ok(target.isPreview || target.service === undefined);
          return formSchemas().openTopic(target);
        },
      },
      copyText: async (text) => void copied.push(text),
      topicSchemas: {
        ...noSchemas,
        createDecoder: async () => ({
          decoder: new RecordDecoder({ registry, choices: {}, l10n: englishLocalizer }),
          problems: [],
        }),
      },
      testMessages: {
        ...noTestMessages,
        keep: async ({ valueSchema }) => void copied.push(`kept with ${valueSchema}`),
      },
      showMessageDiff: async () => {},
      chooseExport: async (offer) => {
        offered.push(offer);
        return undefined;
      },
      sendBackDialogs: noDialogs,
      workspaceState: {
        get: (key) => stored.get(key),
        update: async (key, value) => void stored.set(key, value),
      },
      traceDialogs,
      control: () => undefined,
      live: { snapshot: undefined },
      pickColumn: async (paths) => {
        fields = paths;
        return 'offset + 1';
      },
    });
    await send({ type: 'recordsWindow', first: 0, count: 100 });
  });

  afterEach(() => session.close());

  async function send(message: DashboardRequest): Promise<void> {
    await session.receive(JSON.parse(JSON.stringify(message)));
  }

  async function showView(view: DashboardViewId | null): Promise<void> {
    session.setActiveView(view);
    await settle();
  }

  /** Starts a read and activates the Messages view. */
  async function read(
    from: MessagesFrom = { kind: 'tail' },
    partitions: number[] | null = null,
    uncommitted = false,
  ): Promise<void> {
    await send({ type: 'readRecords', query: { topic: 'orders', from, partitions, uncommitted } });
    await showView('messages');
  }

  /** Lets pending work finish, and lets the session post its next update. */
  const settle = (): Promise<void> => clock.advance(150);

  function state(): MessagesState {
    const update = posted.findLast((message) => message.type === 'records');
    assert.ok(update?.type === 'records');
    return update.records;
  }

  function rows(): readonly number[] {
    const update = posted.findLast((message) => message.type === 'recordRows');
    return update?.type === 'recordRows' ? update.rows.items.map(({ offset }) => offset) : [];
  }

  function last<T extends DashboardUpdate['type']>(type: T): Extract<DashboardUpdate, { type: T }> {
    const update = posted.findLast((message) => message.type === type);
    assert.ok(update !== undefined, `no ${type} was posted`);
    return update as Extract<DashboardUpdate, { type: T }>;
  }

  it('decodes loaded messages again when the registry recovers, keeping the selection and filter', async () => {
    registry.failure = 'unreachable';
    await cluster.add([record(0, { value: bytes(`00 00000001 ${avroOrder}`) }), record(1)]);
    await read();
    assert.equal(state().schemaProblem, 'unreachable');
    assert.equal(last('recordRows').rows.items[1]?.undecoded?.value, 'unreachable');
    await send({ type: 'selectRecord', position: position(0), all: false });
    await send({
      type: 'filterRecords',
      filter: { text: 'value.name == "Kim"', mode: 'expression', matchCase: false },
    });
    assert.deepEqual(rows(), []);
    registry.failure = undefined;
    await send({ type: 'decodeAgain' });
    assert.deepEqual([state().schemaProblem, state().selected?.index, state().unevaluated], [null, 0, null]);
    assert.deepEqual(
      last('recordRows').rows.items.map(({ value }) => value),
      [orderJson],
    );
    await send({ type: 'copyRecord', position: position(0), part: 'value' });
    await send({ type: 'resendRecord', position: position(0) });
    assert.deepEqual(copied, [orderJson]);
    assert.equal(last('recordDetail').detail?.value?.decoding?.schema?.name, 'shop.Order');
    const { valueFormat, valueSchema } = last('draft').draft;
    assert.deepEqual([valueFormat, valueSchema], ['avro', 'orders-value 1']);
    await send({ type: 'keepRecord', position: position(0) });
    assert.equal(copied.at(-1), 'kept with orders-value 1');
  });

  it('shows existing and arriving messages, newest first', async () => {
    await cluster.add([0, 1, 2].map((offset) => record(offset)));
    await read();
    assert.deepEqual([state().phase, state().read, state().shown], ['live', 3, 3]);
    await cluster.add([record(3), record(0, { partition: 1, timestamp: 1_000_001 })]);
    await settle();
    assert.deepEqual(rows(), [3, 2, 0, 1, 0]);
    assert.deepEqual(state().span, { from: 1_000_000, until: 1_000_003 });
  });

  it('counts messages that the filter cannot evaluate, and can show only those', async () => {
    const sizes = [5, 'large', 1, null, 'small'];
    await cluster.add(sizes.map((size, offset) => record(offset, { value: { size } })));
    await read();
    const filter = { text: 'value.size > 3', mode: 'expression', matchCase: false } as const;
    await send({ type: 'filterRecords', filter });
    assert.deepEqual([rows(), state().unevaluated?.count, state().unevaluated?.only], [[0], 3, false]);
    const reasons = () => state().unevaluated?.reasons.map(({ reason }) => reason);
    assert.deepEqual(reasons(), ['value.size is a string', 'value.size is null']);
    await send({ type: 'showUnevaluated', only: true });
    await cluster.add([record(5, { value: { size: 'new' } }), record(6, { value: { size: 9 } })]);
    await settle();
    assert.deepEqual([rows(), state().unevaluated?.count], [[5, 4, 3, 1], 4]);
    await send({ type: 'showUnevaluated', only: false });
    assert.deepEqual(rows(), [6, 0]);
    await send({ type: 'filterRecords', filter: { ...filter, text: 'value.size' } });
    assert.deepEqual([state().unevaluated?.count, new Set(reasons()).size], [7, 3]);
    await send({ type: 'filterRecords', filter: { ...filter, text: 'value.size == 1' } });
    assert.deepEqual([rows(), state().unevaluated], [[2], null]);
  });

  it('warns about a field until a message has it', async () => {
    await cluster.add([record(0, { value: { status: 'PAID' } })]);
    await read();
    const filter = { text: 'has(value.staus)', mode: 'expression', matchCase: false } as const;
    await send({ type: 'filterRecords', filter });
    assert.deepEqual(state().filterWarnings, [
      { kind: 'missingField', part: 'value.staus', suggestion: 'value.status' },
    ]);
    await send({ type: 'filterRecords', filter: { ...filter, mode: 'text' } });
    assert.deepEqual(state().filterWarnings, []);
    await send({ type: 'filterRecords', filter });
    await cluster.add([record(1, { value: { staus: 'NEW' } })]);
    await settle();
    assert.deepEqual([rows(), state().filterWarnings], [[1], []]);
  });

  it('shows fields as columns and remembers them per topic', async () => {
    const cells = () => last('recordRows').rows.items.map((row) => row.cells);
    await cluster.add([
      record(0, { value: '{"id": 9007199254740993, "customer": {"name": "Kim"}, "in": [1]}' }),
      record(1, { value: 'text', headers: { source: 'app' } }),
    ]);
    await read();
    await send({ type: 'addColumn', names: ['value', 'customer', 'name'] });
    await send({ type: 'addColumn', names: ['value', 'id'] });
    assert.deepEqual(state().columns, ['value.customer.name', 'value.id']);
    assert.deepEqual(cells(), [
      [null, null],
      ['Kim', '9007199254740993'],
    ]);
    await send({ type: 'chooseColumn' });
    assert.deepEqual(fields, ['value["in"][0]', 'key', 'value', 'headers.source']);
    await send({ type: 'removeColumn', path: 'value.id' });
    assert.deepEqual(cells(), [
      [null, '2'],
      ['Kim', '1'],
    ]);
    await send({ type: 'readRecords', query: { ...state().query, topic: 'other' } });
    await settle();
    assert.deepEqual(state().columns, []);
    await read();
    assert.deepEqual(state().columns, ['value.customer.name', 'offset + 1']);
  });

  it('sorts by offset on request, and marks new messages in any position', async () => {
    await cluster.add([0, 1, 2].map((offset) => record(offset)));
    await read();
    await cluster.add([record(3, { timestamp: 5 })]);
    await settle();
    const marked = () => last('recordRows').rows.items.filter(({ isNew }) => isNew);
    assert.deepEqual([rows(), marked().map(({ offset }) => offset)], [[2, 1, 0, 3], [3]]);
    await send({ type: 'orderRecords', order: 'offset' });
    assert.deepEqual(rows(), [3, 2, 1, 0]);
    frame.now = () => 2_011_000;
    await session.poll();
    assert.deepEqual(marked(), []);
  });

  it('reads the selected partitions from the earliest, the latest, an offset or a time', async () => {
    await cluster.add([0, 1, 2, 3].map((offset) => record(offset)));
    await cluster.add([0, 1].map((offset) => record(offset, { partition: 1 })));
    await read({ kind: 'earliest' });
    assert.equal(state().read, 6);
    await read({ kind: 'latest' });
    assert.deepEqual([state().phase, state().read], ['live', 0]);
    await read({ kind: 'offset', offset: 2 }, [0]);
    assert.deepEqual(rows(), [3, 2]);
    await read({ kind: 'time', at: 1_000_001, until: null }, [0]);
    assert.deepEqual([state().phase, rows().join()], ['live', '3,2,1']);
    await read({ kind: 'time', at: 1_000_001, until: 1_000_003 }, [0]);
    assert.deepEqual([state().phase, rows().join()], ['ended', '2,1']);
    assert.equal(cluster.readings.size, 0);
  });

  it('omits older messages that follow the start time, but shows those that arrive later', async () => {
    await cluster.add([5_000, 9_000, 6_000, 9_500].map((timestamp, offset) => record(offset, { timestamp })));
    await read({ kind: 'time', at: 8_000, until: null }, [0]);
    assert.deepEqual(rows().toSorted(), [1, 3]);
    await cluster.add([record(4, { timestamp: 7_000 })]);
    await settle();
    assert.deepEqual(rows().toSorted(), [1, 3, 4]);
  });

  describe('with transactions', () => {
    const pending: Transaction = { outcome: 'open' };

    beforeEach(async () => {
      pending.outcome = 'open';
      cluster.firstOpenOffsets.set(0, 3);
      await cluster.add([
        record(0),
        record(1, { transaction: { outcome: 'aborted' } }),
        record(2, { transaction: { outcome: 'committed' } }),
        record(3, { transaction: pending }),
        record(4),
      ]);
    });

    function marks(): readonly unknown[] {
      return last('recordRows').rows.items.map(({ offset, uncommitted }) => [offset, uncommitted]);
    }

    it('reports an open transaction that hides messages', async () => {
      await read();
      assert.equal(state().hasOpenTransaction, true);
      cluster.firstOpenOffsets.clear();
      await read({ kind: 'earliest' });
      assert.equal(state().hasOpenTransaction, false);
    });

    it('shows committed messages, and the rest once their transaction commits', async () => {
      for (const from of [{ kind: 'tail' }, { kind: 'earliest' }] as const) {
        await read(from);
        assert.deepEqual([state().phase, rows()], ['live', [2, 0]]);
      }
      await read({ kind: 'time', at: 1_000_000, until: 1_000_004 });
      assert.deepEqual([state().phase, rows()], ['ended', [2, 0]]);
      await read({ kind: 'offset', offset: 4 }, [0]);
      assert.deepEqual([state().phase, rows(), state().problems], ['live', [], []]);
      await read();
      cluster.firstOpenOffsets.clear();
      pending.outcome = 'committed';
      await cluster.add([record(5)]);
      await settle();
      assert.deepEqual(rows(), [5, 4, 3, 2, 0]);
    });

    it('includes uncommitted messages on request, marked with their current state', async () => {
      await read({ kind: 'earliest' }, null, true);
      assert.equal(state().phase, 'live');
      assert.deepEqual(marks(), [
        [4, null],
        [3, 'open'],
        [2, null],
        [1, 'aborted'],
        [0, null],
      ]);
      await send({ type: 'selectRecord', position: position(3), all: false });
      assert.equal(state().selected?.uncommitted, 'open');
      pending.outcome = 'committed';
      await session.poll();
      assert.deepEqual([marks()[1], state().selected?.uncommitted], [[3, null], null]);
    });

    it("drops messages of an open transaction when it skips past the transaction's end", async () => {
      await read({ kind: 'tail' }, null, true);
      await showView('groups');
      await cluster.add(Array.from({ length: 6_000 }, (_, index) => record(5 + index)));
      await showView('messages');
      await send({ type: 'recordsWindow', first: 4_900, count: 1_000 });
      assert.deepEqual([state().retained, rows().at(-1)], [5_000, 1_005]);
    });
  });

  it('reports an out-of-range offset and reads from the nearest one', async () => {
    await cluster.add([0, 1, 2].map((offset) => record(offset)));
    await read({ kind: 'offset', offset: 2 });
    assert.deepEqual(state().problems, [
      { partition: 1, name: 'OFFSET_OUT_OF_RANGE', message: '', offset: 0 },
    ]);
    assert.deepEqual(rows(), [2]);
  });

  it('filters loaded and arriving messages, and keeps the last valid filter', async () => {
    await cluster.add([0, 1, 2].map((offset) => record(offset)));
    await read();
    await send({
      type: 'filterRecords',
      filter: { text: 'offset != 1', mode: 'expression', matchCase: false },
    });
    await cluster.add([record(3)]);
    await settle();
    assert.deepEqual(rows(), [3, 2, 0]);
    await send({
      type: 'filterRecords',
      filter: { text: 'offset !=', mode: 'expression', matchCase: false },
    });
    assert.equal(state().filterError?.kind, 'expression');
    assert.deepEqual([state().shown, state().read, rows().join()], [3, 4, '3,2,0']);
    await send({ type: 'filterRecords', filter: { text: '', mode: 'text', matchCase: false } });
    assert.deepEqual([state().filterError, rows().length], [null, 4]);
  });

  it('pauses on selection, counts newer messages, and resumes', async () => {
    await cluster.add([0, 1].map((offset) => record(offset)));
    await read();
    await send({ type: 'selectRecord', position: position(0), all: false });
    assert.equal(last('recordDetail').detail?.offset, 0);
    await cluster.add([record(2), record(3)]);
    await settle();
    assert.deepEqual(rows(), [1, 0]);
    assert.deepEqual([state().isPaused, state().newer, state().read], [true, 2, 4]);
    assert.deepEqual(state().selected, { ...position(0), index: 1, uncommitted: null });
    await send({ type: 'filterRecords', filter: { text: 'order-0', mode: 'text', matchCase: false } });
    assert.deepEqual([state().selected?.index, state().newer], [0, 0]);
    await send({ type: 'pauseRecords', isPaused: false });
    assert.equal(last('recordDetail').detail, null);
    assert.deepEqual([state().isPaused, state().selected, state().retained], [false, null, 4]);
  });

  it('shows the next query if the user selects an old row while it loads', async () => {
    await cluster.add([0, 1].map((offset) => record(offset)));
    await read();
    const { service } = cluster.connection;
    const readOffsets = service.offsets.bind(service);
    const responseDelayMs = 1_000;
    service.offsets = async (...args) => {
      await new Promise((resolve) => setTimeout(resolve, responseDelayMs));
      return await readOffsets(...args);
    };
    await read({ kind: 'tail' }, [0]);
    assert.equal(state().phase, 'loading');
    await send({ type: 'selectRecord', position: position(0), all: false });
    await clock.advance(responseDelayMs);
    await cluster.add([record(2)]);
    await settle();
    assert.deepEqual(rows(), [1, 0]);
    assert.deepEqual([state().isPaused, state().newer, state().selected?.index], [true, 1, 1]);
  });

  it('stops reading while the view is hidden and resumes where it stopped', async () => {
    await cluster.add([record(0)]);
    await read();
    await showView('groups');
    assert.equal(cluster.readings.size, 0);
    await cluster.add([record(1)]);
    await showView('messages');
    assert.deepEqual(rows(), [1, 0]);
    await showView(null);
    assert.equal(cluster.readings.size, 0);
  });

  it('keeps the reader and resends the state when a reloaded page repeats its query', async () => {
    await cluster.add([record(0)]);
    await read();
    await send({ type: 'selectRecord', position: position(0), all: false });
    const [reading] = cluster.readings;
    posted.length = 0;
    await send({ type: 'readRecords', query: defaultQuery() });
    session.sendInitialState();
    assert.deepEqual([[...cluster.readings][0] === reading, rows()], [true, [0]]);
    assert.equal(last('recordDetail').detail?.offset, 0);
  });

  const defaultQuery = () => ({
    topic: 'orders',
    from: { kind: 'tail' as const },
    partitions: null,
    uncommitted: false,
  });

  it('waits for a topic that does not exist yet', async () => {
    await send({ type: 'readRecords', query: { ...defaultQuery(), topic: 'missing' } });
    await showView('messages');
    assert.deepEqual([state().phase, state().problems], ['waiting', []]);
    cluster.topics.set('missing', [0]);
    await cluster.add([record(0, { topic: 'missing' })]);
    frame.cluster = await cluster.connection.service.metadata();
    session.onMetadataUpdate();
    await settle();
    assert.deepEqual([state().phase, rows()], ['live', [0]]);
  });

  it('reports that the awaited topic is denied', async () => {
    await send({ type: 'readRecords', query: { ...defaultQuery(), topic: 'salaries' } });
    await showView('messages');
    frame.isTopicDenied = () => true;
    session.onMetadataUpdate();
    await settle();
    assert.equal(state().topics.denied, 'salaries');
  });

  it('shows all messages of an awaited topic, even when reading from the latest', async () => {
    const query = { ...defaultQuery(), topic: 'missing', from: { kind: 'latest' as const } };
    await send({ type: 'readRecords', query });
    await showView('messages');
    assert.equal(state().phase, 'waiting');
    cluster.topics.set('missing', [0]);
    await cluster.add([record(0, { topic: 'missing' })]);
    frame.cluster = await cluster.connection.service.metadata();
    session.onMetadataUpdate();
    await settle();
    assert.deepEqual([state().phase, rows(), state().query.from.kind], ['live', [0], 'latest']);
  });

  it('reads a leaderless partition as soon as it has a leader', async () => {
    await cluster.add([record(0), record(0, { partition: 1, timestamp: 1_000_001 })]);
    cluster.leaderless.add(1);
    await read();
    assert.deepEqual([state().phase, rows().length], ['live', 1]);
    assert.equal(state().problems[0]?.name, 'LEADER_NOT_AVAILABLE');
    cluster.leaderless.clear();
    await clock.advance(800);
    assert.deepEqual([state().phase, rows().length, state().problems], ['live', 2, []]);
    await cluster.add([record(1, { partition: 1 })]);
    await settle();
    assert.equal(rows().length, 3);
  });

  it('keeps the rows and reports the error on a connection failure, and reads again after reconnecting', async () => {
    await cluster.add([record(0)]);
    await read();
    [...cluster.readings][0]?.fail(
      new (await import('../../../../../src/client/errors.ts')).KafkaError({
        code: -1,
        name: 'NETWORK',
        retriable: true,
        message: 'gone',
      }),
    );
    await settle();
    assert.deepEqual([state().phase, state().problems[0]?.name, rows()], ['live', 'NETWORK', [0]]);
    [...cluster.readings][0]?.recover();
    await settle();
    assert.deepEqual(state().problems, []);
    await session.reconnect();
    await settle();
    session.onMetadataUpdate();
    await settle();
    assert.deepEqual([state().phase, state().problems, rows()], ['live', [], [0]]);
  });

  it('drops the rows, details and deliveries of the previous cluster', async () => {
    await cluster.add([record(0)]);
    await read();
    await send({ type: 'selectRecord', position: position(0), all: false });
    session.setActiveView('flow');
    frame.connection = new FakeCluster().connection;
    await session.reconnect();
    await settle();
    assert.deepEqual([last('recordDetail').detail, state().selected, rows()], [null, null, []]);
    assert.deepEqual(last('deliveries').deliveries, { selected: null, rows: [], groups: [], error: null });
  });

  it('reports an unreachable cluster and retries on request', async () => {
    await cluster.add([record(0)]);
    cluster.isDown = true;
    await read();
    assert.deepEqual([state().phase, state().problems[0]?.name], ['failed', 'NETWORK']);
    cluster.isDown = false;
    await send({ type: 'readRecords', query: defaultQuery() });
    await settle();
    assert.deepEqual([state().phase, rows()], ['live', [0]]);
  });

  it('copies a message, loads it into the Publish form, and offers an export', async () => {
    await cluster.add([record(0, { value: '{}' }), record(1, { value: new Uint8Array([0]) })]);
    await read();
    await send({ type: 'copyRecord', position: position(0), part: 'key' });
    await send({ type: 'copyRecord', position: position(0), part: 'kafka' });
    assert.equal(copied[0], 'order-0');
    await send({ type: 'copyRecord', position: position(1), part: 'value' });
    assert.equal(copied[2], '00');
    // The topic has subjects for its keys and values.
    const formats = 'key-format: string\nvalue-format: string';
    assert.equal(copied[1], `PRODUCER\ntopic: orders\nkey: order-0\n${formats}\n{}\n###\n`);
    await send({ type: 'copyRecord', position: position(1), part: 'kafka' });
    assert.match(copied[3] ?? '', /\nvalue-format: string\(base64\)\nAA==\n/);
    await send({ type: 'resendRecord', position: position(0) });
    assert.equal(last('draft').draft.key, 'order-0');
    await send({ type: 'resendRecord', position: position(1) });
    assert.equal(last('draft').draft.valueFormat, 'string(base64)');
    await send({ type: 'copyRecord', position: position(9), part: 'key' });
    assert.deepEqual(last('recordsResult').result, { kind: 'gone' });
    await send({ type: 'exportRecords' });
    assert.deepEqual([offered[0]?.topic, offered[0]?.all, offered[0]?.shown], ['orders', 2, 2]);
  });

  it('omits a credential from a message that it copies as a block', async () => {
    await cluster.add([record(0, { value: '{}', headers: { Authorization: 'Bearer abc' } })]);
    await read();
    await send({ type: 'copyRecord', position: position(0), part: 'kafka' });
    assert.match(copied[0] ?? '', /^-- Headers .* not saved: Authorization\./);
    assert.doesNotMatch(copied[0] ?? '', /abc/);
  });

  it('sends no histogram requests while no messages arrive', async () => {
    await cluster.add([record(0, { timestamp: 1_990_000 }), record(1, { timestamp: 1_999_000 })]);
    await read();
    const countPollRequests = async (now: number): Promise<number> => {
      const before = cluster.requestCount;
      frame.now = () => now;
      await session.poll();
      await settle();
      return cluster.requestCount - before;
    };
    assert.ok((await countPollRequests(2_000_000)) > 0);
    assert.deepEqual([await countPollRequests(2_003_000), await countPollRequests(2_006_000)], [0, 0]);
    await cluster.add([record(2, { timestamp: 2_007_000 })]);
    assert.ok((await countPollRequests(2_009_000)) > 0);
    assert.equal(await countPollRequests(2_012_000), 0);
  });

  it('posts a histogram for the visible topic and for a requested range', async () => {
    await cluster.add([record(0, { timestamp: 1_990_000 }), record(1, { timestamp: 1_999_000 })]);
    await read();
    await session.poll();
    await settle();
    assert.equal(
      last('histogram').histogram?.counts.reduce((sum, count) => sum + count, 0),
      2,
    );
    await send({ type: 'recordsRange', range: { from: 1_989_000, until: 1_995_000 } });
    await settle();
    assert.equal(
      last('histogram').histogram?.counts.reduce((sum, count) => sum + count, 0),
      1,
    );
  });
});
