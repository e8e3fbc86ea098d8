/** Tests sending dead letters back, from the request in the Messages view to the marks in its list. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { processZones } from '../../../../../src/base/time/timeZone.ts';
import { localError } from '../../../../../src/client/errors.ts';
import { SendError } from '../../../../../src/client/produce/send/sendError.ts';
import type { RecordToSend } from '../../../../../src/formats/messages/message.ts';
import type { DashboardUpdate, Draft } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { DashboardViewState } from '../../../../../src/views/dashboard/dashboardViewState.ts';
import { MessagesSession } from '../../../../../src/views/dashboard/messages/messagesSession.ts';
import type {
  SendBackDialogs,
  SendBackPlan,
  SendBackResult,
} from '../../../../../src/views/dashboard/messages/sendBack.ts';
import type { PublishOutcome } from '../../../../../src/views/dashboard/publish/publishing.ts';
import type { PublishResult } from '../../../../../src/views/dashboard/publish/publishProtocol.ts';
import { withResentMark } from '../../../../../src/views/dashboard/publish/withResentMark.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';
import { formSchemas } from '../publish/formSchemas.ts';
import { noTestMessages } from '../publish/noTestMessages.ts';
import { noSchemas } from './noSchemas.ts';
import { record, traceDialogs } from './recordFixtures.ts';

const topic = 'orders.DLT';
const deadLetterFrom = (original: string) => ({
  topic,
  headers: { 'kafka_dlt-original-topic': original, 'retry_topic-attempts': '3', own: 'a' },
});

describe('sending dead letters back', () => {
  const clock = useFakeClock();
  let cluster: FakeCluster;
  let session: MessagesSession;
  let state: ScriptedHost['state'];
  let onProduce: () => Promise<void>;
  let posted: DashboardUpdate[];
  let sent: RecordToSend[];
  let plans: SendBackPlan[];
  let outcomes: readonly SendBackResult[] | undefined;
  let dialogs: { -readonly [Key in keyof SendBackDialogs]: SendBackDialogs[Key] };
  let rejectedTopic: string | undefined;
  /** The position in each batch of a record that is not acknowledged. */
  let failingIndex: number | undefined;

  beforeEach(async () => {
    cluster = new FakeCluster();
    for (const name of [topic, 'orders', 'payments']) cluster.topics.set(name, [0]);
    [posted, sent, plans, outcomes, rejectedTopic] = [[], [], [], undefined, undefined];
    failingIndex = undefined;
    state = new ScriptedHost().state;
    onProduce = async () => {};
    const { connection } = cluster;
    const produce = async (records: readonly RecordToSend[]) => {
      await onProduce();
      if (records.some((item) => item.topic === rejectedTopic)) throw new Error('not allowed');
      const results = records.map((record, index) =>
        index === failingIndex
          ? undefined
          : { topic: record.topic, partition: 0, offset: sent.push(record) - 1, inSync: 1, replicas: 1 },
      );
      if (results.includes(undefined))
        throw new SendError(
          localError('NETWORK', 'lost'),
          undefined,
          results,
          new Set([results.indexOf(undefined)]),
        );
      return results.filter((result) => result !== undefined);
    };
    const post = (message: DashboardUpdate): void => void posted.push(structuredClone(message));
    dialogs = {
      l10n: englishLocalizer,
      checkWritable: () => true,
      chooseTopic: async () => null,
      confirmPossiblySent: async () => false,
      confirmSendBack: async (plan) => {
        plans.push(plan);
        return { keepsError: false };
      },
      withProgress: (_count, work) => work(new AbortController().signal, () => undefined),
      showResults: (results) => {
        outcomes = results;
      },
    };
    session = new MessagesSession(
      {
        connection: { ...connection, service: { ...connection.service, produce } },
        cluster: await connection.service.metadata(),
        view: 'messages',
        post,
        postIfChanged: post,
        isTopicDenied: () => false,
        clearActionError: () => undefined,
        poll: async () => undefined,
        notifyActivity: () => undefined,
        refreshMetadata: async () => undefined,
        now: () => 2_000_000,
      },
      {
        shown: new DashboardViewState(),
        zones: processZones,
        formSchemas: formSchemas(),
        copyText: async () => undefined,
        topicSchemas: noSchemas,
        testMessages: noTestMessages,
        showMessageDiff: async () => {},
        chooseExport: async () => undefined,
        sendBackDialogs: dialogs,
        workspaceState: state,
        traceDialogs,
        control: () => undefined,
        live: { snapshot: undefined },
        pickColumn: async () => undefined,
      },
    );
    await cluster.add([
      record(0, deadLetterFrom('orders')),
      record(1, deadLetterFrom('payments')),
      record(2, deadLetterFrom('orders')),
      { ...record(3, { topic }), value: Buffer.from('{"error":"late","originalValue":{}}') },
      record(4, deadLetterFrom('gone')),
    ]);
    await session.receive({ type: 'recordsWindow', first: 0, count: 100 });
    const query = { topic, from: { kind: 'earliest' }, partitions: null, uncommitted: false };
    await session.receive({ type: 'readRecords', query });
    session.setActiveView('messages');
    await clock.advance(150);
  });

  afterEach(() => session.close());

  const sendBack = (offset?: number) =>
    session.receive({
      type: 'sendBack',
      position: offset === undefined ? null : { topic, partition: 0, offset },
    });

  /** Returns the offsets of the rows that are marked as sent back. */
  function markedOffsets(mark = 'sent'): readonly number[] {
    const update = posted.findLast((message) => message.type === 'recordRows');
    assert.ok(update?.type === 'recordRows');
    return update.rows.items.filter((row) => row.sentBack === mark).map(({ offset }) => offset);
  }

  const arrived = () => sent.map((item) => `${item.topic} ${item.key}`);

  it("sends a share group's dead letter back only if it has a key or a value", async () => {
    const position = { '__dlq.errors.topic': 'orders', '__dlq.errors.partition': '0' };
    const letter = (offset: number) =>
      record(offset, { topic, headers: { ...position, '__dlq.errors.offset': '41' } });
    await cluster.add([
      { ...letter(5), key: null, value: null },
      { ...letter(6), value: null },
    ]);
    await clock.advance(150);
    const reason = /no key and no value.* topic orders, partition 0, offset 41/;
    await sendBack(5);
    assert.match(outcomes?.[0]?.failure?.message ?? '', reason);
    await session.receive({ type: 'resendRecord', position: { topic, partition: 0, offset: 5 } });
    assert.match(JSON.stringify(posted.findLast(({ type }) => type === 'recordsResult')), reason);
    assert.deepEqual([sent, markedOffsets(), posted.filter(({ type }) => type === 'draft')], [[], [], []]);
    await sendBack(6);
    assert.deepEqual([arrived(), sent[0]?.headers], [['orders order-6'], []]);
  });

  it('confirms the count per topic, skips messages without a target, and marks sent ones', async () => {
    await sendBack();
    assert.deepEqual(plans, [
      {
        cluster: 'Embedded',
        routes: [
          { topic: 'orders', count: 2 },
          { topic: 'payments', count: 1 },
        ],
        missing: [{ topic: 'gone', count: 1 }],
        unknownOriginCount: 1,
        completeness: 'complete',
        alreadySentCount: 0,
        isResend: false,
        hasPossiblySent: false,
        isPartial: false,
        hasErrorHeaders: true,
      },
    ]);
    assert.deepEqual(arrived(), ['orders order-0', 'orders order-2', 'payments order-1']);
    assert.deepEqual(
      sent.map(({ headers }) => headers?.map(({ key }) => key)),
      [['own'], ['own'], ['own']],
    );
    assert.deepEqual(markedOffsets(), [2, 1, 0]);
  });

  it('gives the history entries of one action the same action ID', async () => {
    const ids: (string | undefined)[] = [];
    dialogs.addToHistory = (_profile, { actionId }) => void ids.push(actionId);
    await sendBack();
    await sendBack(0);
    assert.equal(ids.length, 3);
    assert.equal(ids[0], ids[1]);
    assert.notEqual(ids[1], ids[2]);
  });

  it('sends several selected messages oldest first, and none if one has left the list', async () => {
    const at = (offset: number) => ({ topic, partition: 0, offset });
    await session.receive({ type: 'sendBack', position: at(2), others: [at(99)] });
    assert.deepEqual(arrived(), []);
    await session.receive({ type: 'sendBack', position: at(2), others: [at(0)] });
    assert.deepEqual(arrived(), ['orders order-0', 'orders order-2']);
  });

  it('skips messages that were already sent back, unless no others are selected', async () => {
    await sendBack(0);
    assert.deepEqual([arrived(), markedOffsets()], [['orders order-0'], [0]]);
    await sendBack();
    assert.deepEqual([plans[1]?.alreadySentCount, plans[1]?.isResend], [1, false]);
    assert.deepEqual(arrived().slice(1), ['payments order-1', 'orders order-2']);
    await sendBack(0);
    assert.deepEqual([plans[2]?.alreadySentCount, plans[2]?.isResend], [0, true]);
    assert.equal(arrived().length, 4);
  });

  it('prompts for a topic if the value wraps the original, and sends only the shown messages', async () => {
    const offered: unknown[] = [];
    dialogs.chooseTopic = async (...args) => {
      offered.push(args);
      return 'payments';
    };
    await session.receive({
      type: 'filterRecords',
      filter: { text: 'offset >= 2 && offset < 4', mode: 'expression', matchCase: false },
    });
    await sendBack();
    assert.deepEqual(offered, [[1, 2, ['orders', 'payments']]]);
    assert.deepEqual(arrived(), ['orders order-2', 'payments order-3']);
    dialogs.chooseTopic = async () => undefined;
    await session.receive({ type: 'filterRecords', filter: { text: '', mode: 'text', matchCase: false } });
    await sendBack();
    assert.equal(plans.length, 2, 'cancelling the topic prompt shows no confirmation');
  });

  it('warns that the topic may contain more messages than the list', async () => {
    const query = { topic, from: { kind: 'offset', offset: 2 }, partitions: null, uncommitted: false };
    await session.receive({ type: 'readRecords', query });
    await clock.advance(150);
    await sendBack();
    await sendBack(2);
    assert.deepEqual(
      plans.map(({ isPartial }) => isPartial),
      [true, false],
    );
  });

  it('reports a failed topic and still sends to the others', async () => {
    rejectedTopic = 'orders';
    await sendBack();
    assert.deepEqual(
      outcomes?.map((item) => [item.topic, item.sent, item.count, item.failure?.message]),
      [
        ['orders', 0, 2, 'not allowed'],
        ['payments', 1, 1, undefined],
      ],
    );
    assert.deepEqual([markedOffsets(), markedOffsets('possiblySent')], [[1], []]);
  });

  it('marks the acknowledged messages of a batch that partly failed, and does not send them again', async () => {
    failingIndex = 0;
    await sendBack();
    assert.deepEqual(
      outcomes?.map((outcome) => [outcome.topic, outcome.sent, outcome.failure?.possiblyStored]),
      [
        ['orders', 1, 1],
        ['payments', 0, 1],
      ],
    );
    assert.deepEqual([markedOffsets(), markedOffsets('possiblySent')], [[2], [1, 0]]);
    failingIndex = undefined;
    await sendBack();
    assert.deepEqual(arrived(), ['orders order-2']);
    const at = (offset: number) => ({ topic, partition: 0, offset });
    await session.receive({ type: 'sendBack', position: at(0), others: [at(1), at(2)] });
    assert.deepEqual([plans[2]?.isResend, plans[2]?.hasPossiblySent], [true, true]);
    assert.deepEqual(arrived().slice(1), ['orders order-0', 'payments order-1']);
  });

  it('marks all messages as possibly sent before it sends the first one', async () => {
    let marked: readonly number[] | undefined;
    onProduce = async () => {
      await session.receive({ type: 'recordsWindow', first: 0, count: 99 });
      marked ??= markedOffsets('possiblySent');
    };
    await sendBack();
    assert.deepEqual([marked, markedOffsets('possiblySent')], [[2, 1, 0], []]);
  });

  describe('after Edit and resend', () => {
    const error = { name: 'NETWORK', message: 'lost', retriable: true };
    const toOutcome = (result: Partial<PublishResult>): PublishOutcome => ({
      send: { partitions: [], error: null, ...result } as PublishResult,
    });
    const partitions = [{ partition: 0, first: 0, last: 0, count: 1 }];
    const stored = toOutcome({ partitions });
    let draft: Draft;

    beforeEach(async () => {
      await session.receive({ type: 'resendRecord', position: { topic, partition: 0, offset: 1 } });
      draft = posted.find((message) => message.type === 'draft')?.draft ?? assert.fail();
    });

    /** Returns the possibly sent offsets during the send, and after it. */
    async function publish(outcome: PublishOutcome, changes: Partial<Draft> = {}) {
      const listMarked = async () => {
        await session.receive({ type: 'recordsWindow', first: 0, count: 100 });
        return markedOffsets('possiblySent');
      };
      let during: readonly number[] = [];
      const metadata = await cluster.connection.service.metadata();
      await withResentMark({ ...draft, ...changes }, metadata, state, async () => {
        during = await listMarked();
        return outcome;
      });
      return [during, await listMarked()];
    }

    it('marks the dead letter before the send, so that Send back prompts for it', async () => {
      assert.deepEqual(await publish(stored), [[1], [1]]);
      await sendBack(1);
      assert.deepEqual([plans[0]?.hasPossiblySent, arrived()], [true, ['payments order-1']]);
      assert.deepEqual([await publish(stored), markedOffsets()], [[[], []], [1]]);
    });

    it('keeps the mark after a lost response, also if a second try is rejected', async () => {
      assert.deepEqual(await publish(toOutcome({ error: { ...error, possiblyStored: 1 } })), [[1], [1]]);
      assert.deepEqual(await publish(toOutcome({ error })), [[1], [1]]);
    });

    it('removes the mark only if no copy was stored', async () => {
      assert.deepEqual(await publish({ problem: 'too large' }), [[1], []]);
      assert.deepEqual(await publish(toOutcome({ error })), [[1], []]);
      assert.deepEqual(await publish(toOutcome({ error, partitions })), [[1], [1]]);
    });

    it('marks nothing for another target, or in a recreated dead-letter topic', async () => {
      assert.deepEqual(await publish(stored, { topic: 'orders' }), [[], []]);
      const deadLetter = { ...(draft.deadLetter ?? assert.fail()), sourceId: 'other' };
      assert.deepEqual(await publish(stored, { deadLetter }), [[], []]);
    });
  });

  it('prompts for the possibly sent messages of a selection that also has unsent ones', async () => {
    failingIndex = 0;
    await sendBack(1);
    failingIndex = undefined;
    dialogs.confirmPossiblySent = async () => undefined;
    await sendBack();
    assert.deepEqual(arrived(), []);
    dialogs.confirmPossiblySent = async (count) => count === 1;
    await sendBack();
    assert.deepEqual(arrived(), ['orders order-0', 'orders order-2', 'payments order-1']);
  });

  it('sends nothing if the cluster is read-only or the user declines', async () => {
    dialogs.checkWritable = () => false;
    await sendBack();
    assert.equal(plans.length, 0);
    dialogs.checkWritable = () => true;
    dialogs.confirmSendBack = async () => undefined;
    await sendBack();
    assert.deepEqual(sent, []);
  });

  it('prompts again if a topic was deleted during the confirmation, and does not re-create it', async () => {
    dialogs.confirmSendBack = async (plan) => {
      plans.push(plan);
      cluster.topics.delete('payments');
      return { keepsError: true };
    };
    await sendBack();
    assert.deepEqual(
      plans.map(({ missing }) => missing.map((item) => item.topic)),
      [['gone'], ['payments', 'gone']],
    );
    assert.deepEqual(arrived(), ['orders order-0', 'orders order-2']);
    assert.equal(sent[0]?.headers?.length, 2);
  });

  it('finds the target by a custom header or by name, and keeps a partition that exists', async () => {
    await cluster.add([
      record(5, { topic }),
      record(6, { topic, headers: { 'original-topic': 'payments', 'original-partition': '0' } }),
      record(7, { topic, headers: { originalTopic: 'payments', originalPartition: '1' } }),
    ]);
    await clock.advance(1_500);
    for (const offset of [5, 6, 7]) await sendBack(offset);
    assert.deepEqual(
      sent.map((message) => [message.topic, message.partition]),
      [
        ['orders', undefined],
        ['payments', 0],
        ['payments', undefined],
      ],
    );
  });

  it('confirms again, and skips a message that was sent during the confirmation', async () => {
    const { confirmSendBack } = dialogs;
    dialogs.confirmSendBack = async (plan) => {
      dialogs.confirmSendBack = confirmSendBack;
      await sendBack(0);
      return await confirmSendBack(plan);
    };
    await sendBack();
    assert.deepEqual([plans.at(-1)?.alreadySentCount, sent.length], [1, 3]);
  });

  it('edits a dead letter for its original topic, without the error headers', async () => {
    await session.receive({ type: 'resendRecord', position: { topic, partition: 0, offset: 1 } });
    const draft = posted.find((message) => message.type === 'draft')?.draft;
    assert.deepEqual([draft?.topic, draft?.headers.length], ['payments', 1]);
  });
});
