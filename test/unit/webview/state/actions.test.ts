import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type {
  DashboardRequest,
  DashboardUpdate,
  Draft,
  MessagesState,
} from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { openGroup, openPublish } from '../../../../webview/flow/flowActions.ts';
import { connect } from '../../../../webview/frame/connect.ts';
import * as groups from '../../../../webview/groups/groupsActions.ts';
import * as records from '../../../../webview/messages/messagesActions.ts';
import * as list from '../../../../webview/messages/messagesState.ts';
import { openMessage } from '../../../../webview/messages/openMessage.ts';
import { readState, useChannel } from '../../../../webview/page/host.ts';
import { selectLatestState } from '../../../../webview/page/saved.ts';
import {
  getPracticeCount,
  getPracticeTarget,
  setPracticeConsumers,
} from '../../../../webview/practice/practiceActions.ts';
import { pendingRequest } from '../../../../webview/practice/practiceState.ts';
import { live, pausedGroup, watch, watchGroup } from '../../../../webview/practice/watchedGroup.ts';
import {
  acceptSuggestion,
  getWarnings,
  isFixCurrent,
  selectType,
} from '../../../../webview/publish/adviceState.ts';
import { chooseIdMode } from '../../../../webview/publish/nextIds.ts';
import * as publishing from '../../../../webview/publish/publishActions.ts';
import {
  draft,
  draftInfo,
  editedFields,
  ignoredPress,
  initialDraft,
  keptNames,
  problems,
  sending,
  sends,
} from '../../../../webview/publish/publishState.ts';
import {
  canUndo,
  restoreReplacedDrafts,
  undoReplacement,
} from '../../../../webview/publish/replacedDrafts.ts';
import { recordTypedTime } from '../../../../webview/publish/typedTime.ts';
import { restoreTypeEdits } from '../../../../webview/publish/typeEdits.ts';
import { openView } from '../../../../webview/state/actions.ts';
import { cluster, view } from '../../../../webview/state/state.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { sampleGroupTopicSnapshot, sampleHostMessages, topicName } from '../fixtures/sampleData.ts';

/**
 * A fake webview environment. It records posted requests and saved state, and delivers messages from the
 * host.
 */
class FakePage {
  posted: DashboardRequest[] = [];
  saved: unknown;
  /** The state that the extension has embedded in the HTML. */
  hostCopy: unknown = null;
  #listeners: ((event: { readonly data: unknown }) => void)[] = [];
  #unloadListeners: (() => void)[] = [];

  install(): void {
    useChannel(undefined as never); // Removes the channel of an earlier test file.
    Object.assign(globalThis, {
      acquireVsCodeApi: () => ({
        postMessage: (message: DashboardRequest) => this.posted.push(message),
        getState: () => this.saved,
        setState: (saved: unknown) => {
          this.saved = saved;
        },
      }),
      document: { getElementById: () => ({ dataset: { kept: JSON.stringify(this.hostCopy) } }) },
      window: {
        addEventListener: (type: string, listener: (event: { readonly data: unknown }) => void) =>
          type === 'message'
            ? this.#listeners.push(listener)
            : this.#unloadListeners.push(() => listener({ data: undefined })),
      },
    });
  }

  receive(message: DashboardUpdate): void {
    for (const listener of this.#listeners) {
      listener({ data: message });
    }
  }

  unload(): void {
    for (const listener of this.#unloadListeners) {
      listener();
    }
  }

  /** The state that the page has saved, by view. */
  get savedState(): Readonly<Record<string, unknown>> {
    return this.saved as Readonly<Record<string, unknown>>;
  }

  last(type: DashboardRequest['type']): DashboardRequest | undefined {
    return this.posted.findLast((message) => message.type === type);
  }
}

describe('dashboard actions', () => {
  const page = new FakePage();
  const practice = { group: 'billing', topic: topicName };
  const tomorrowMs = Date.now() + 86_400_000;

  function setTopics(...names: readonly string[]): void {
    const topics = names.map((name) => ({ name, partitions: 3 }));
    page.receive({ type: 'cluster', cluster: { ...cluster.value, topics } });
  }

  before(() => {
    page.saved = { savedAtMs: tomorrowMs, view: 'groups', groups: { group: 'billing', topic: '' } };
    page.install();
    connect([publishing.publishModel, groups.groupsModel, records.messagesModel]);
  });

  after(() => {
    Reflect.deleteProperty(globalThis, 'acquireVsCodeApi');
    Reflect.deleteProperty(globalThis, 'window');
    Reflect.deleteProperty(globalThis, 'document');
  });

  beforeEach(() => {
    page.posted = [];
    page.hostCopy = null;
    sending.value = null;
    pendingRequest.value = null;
    watch.value = { group: 'billing', topic: '' };
    for (const message of sampleHostMessages()) {
      page.receive(message);
    }
    publishing.changeDraft({ ...initialDraft, topic: topicName });
    editedFields.value = new Set();
    restoreTypeEdits({ edits: [] });
    restoreReplacedDrafts([]);
    draftInfo.value = {
      topic: topicName,
      key: '',
      exists: true,
      partitions: 3,
      replicas: 3,
      keyFormat: '',
      keyPartition: null,
      keyVaries: false,
      nameProblem: null,
      creationError: null,
    };
  });

  it('restores the previous view and group', () => {
    assert.equal(view.value, 'groups');
    assert.equal(watch.value.group, 'billing');
  });

  it('prefers new input to the restored state, even if the clock was set back', () => {
    assert.equal(selectLatestState(page.saved, { savedAtMs: tomorrowMs }), page.saved);
  });

  it("follows the tree's group without switching the view", () => {
    openView('messages');
    page.receive({ type: 'treeSelection', row: { group: 'shipping' } });
    assert.deepEqual([view.value, watch.value], ['messages', { group: 'shipping', topic: '' }]);
  });

  it("follows the tree's topic in Messages, but not in a form with a draft", () => {
    const topics = cluster.value.topics.flatMap((topic) => [topic, { ...topic, name: `${topic.name}2` }]);
    cluster.value = { ...cluster.value, topics };
    const select = (topic: string) => page.receive({ type: 'treeSelection', row: { topic } });
    openView('publish');
    publishing.clearForm();
    select(`${topicName}2`);
    assert.equal(draft.value.topic, `${topicName}2`);
    publishing.changeDraft({ value: 'typed' });
    select(topicName);
    assert.deepEqual([view.value, draft.value.topic], ['publish', `${topicName}2`]);
    openView('messages');
    select(`${topicName}2`);
    assert.equal(list.query.value.topic, `${topicName}2`);
    select(topicName);
    assert.equal(list.query.value.topic, topicName);
  });

  it('saves the view and the group immediately', () => {
    openView('publish');
    assert.equal(page.savedState.view, 'publish');
    page.receive({ type: 'show', view: 'groups', group: 'shipping' });
    assert.equal(page.savedState.view, 'groups');
    assert.deepEqual(page.savedState.groups, {
      group: 'shipping',
      topic: '',
      unit: 'messages',
      span: 'auto',
      protocol: 'classic',
    });
  });

  it('saves typed text immediately, because a hidden page is destroyed without an event', () => {
    const filter = list.filter.value;
    page.posted = [];
    publishing.changeDraft({ value: 'just typed' });
    list.filter.value = { ...filter, text: 'order-7' };
    const { savedState } = page;
    list.filter.value = filter;
    assert.partialDeepStrictEqual(savedState, {
      publish: { value: 'just typed' },
      messages: { filter: { text: 'order-7' } },
    });
    assert.equal(page.last('savePageState'), undefined);
    page.unload();
    assert.deepEqual(page.last('savePageState'), { type: 'savePageState', page: page.savedState });
  });

  it("reads the host's copy of the state only if it was saved later", () => {
    const savedAtMs = Number(page.savedState.savedAtMs);
    page.hostCopy = { savedAtMs: savedAtMs - 1 };
    assert.equal(readState(), page.saved);
    page.hostCopy = { savedAtMs: savedAtMs + 1 };
    assert.deepEqual(readState(), page.hostCopy);
  });

  it('saves the latest input when the page unloads', () => {
    publishing.changeDraft({ value: 'the last word' });
    publishing.keepName('orderCreated');
    page.unload();
    const typed = { ...initialDraft, topic: topicName, value: 'the last word' };
    assert.deepEqual(JSON.parse(JSON.stringify(page.savedState.publish)), {
      ...typed,
      isTimeTyped: false,
      keptNames: ['orderCreated'],
      onlyThisTopic: false,
      editedFields: ['value'],
      suggestedTopic: '',
      sampleTopic: '',
      existingTopic: topicName,
      lastListener: null,
      types: { form: null, picked: null, topic: topicName, edits: [] },
      options: [],
      replaced: [],
      undo: { key: '', values: [] },
    });
    publishing.publishModel.restore(page.savedState.publish);
    assert.deepEqual([draft.value, keptNames.value], [typed, new Set(['orderCreated'])]);
  });

  it('sends a large value to the host in parts, and keeps the last small value in the page state', async () => {
    publishing.changeDraft({ value: 'before' });
    const value = 'x'.repeat(600_000);
    page.posted = [];
    publishing.changeDraft({ value });
    page.unload();
    assert.equal((page.savedState.publish as Draft).value, 'before');
    const parts = (): readonly string[] =>
      page.posted.flatMap((request) => (request.type === 'storeLargeValue' ? [request.part] : []));
    while (parts().join('').length < value.length) await new Promise((resolve) => setTimeout(resolve));
    assert.deepEqual([parts().length, parts().join('') === value], [3, true]);
    publishing.publish();
    const sent = page.last('publish');
    assert.ok(sent?.type === 'publish' && sent.draft.value === value);
    publishing.removeLargeValue();
    assert.equal(draft.value.value, 'before');
    assert.deepEqual(page.last('storeLargeValue'), { type: 'storeLargeValue', part: '', from: 0, length: 0 });
    page.receive({ type: 'largeValue', value });
    assert.equal(draft.value.value, value);
  });

  it('selects the topic of a published draft for the other views', () => {
    publishing.changeDraft({ value: 'typed' });
    page.receive({ type: 'treeSelection', row: { topic: 'payments' } });
    assert.equal(page.savedState.topic, 'payments');
    publishing.publish();
    assert.equal(page.savedState.topic, draft.value.topic);
  });

  it('selects the topic of a started schedule for the other views', () => {
    publishing.changeDraft({ value: 'typed', every: '1s' });
    page.receive({ type: 'treeSelection', row: { topic: 'payments' } });
    publishing.runPrimaryAction();
    assert.equal(page.savedState.topic, topicName);
  });

  for (const [type, every] of [
    ['publish', ''],
    ['schedule', '1s'],
  ] as const) {
    it(`does not ${type} an unclear time that was typed, but accepts one from a file`, () => {
      publishing.changeDraft({ every, timestamp: recordTypedTime('270304100000') });
      publishing.runPrimaryAction();
      assert.equal(page.last(type), undefined);
      assert.match(problems.value[0]?.message ?? '', /^270304100000 is not a clear time/);
      page.receive({ type: 'draft', draft: { ...draft.value, timestamp: '86400000' } });
      publishing.runPrimaryAction();
      assert.partialDeepStrictEqual(page.last(type), { draft: { timestamp: '86400000' } });
    });
  }

  for (const isTyped of [true, false]) {
    it(`${isTyped ? 'rejects a typed' : "accepts a file's"} unclear time after a reload`, () => {
      const timestamp = '270305100000';
      recordTypedTime(isTyped ? timestamp : '');
      publishing.changeDraft({ timestamp });
      const saved = page.savedState.publish;
      publishing.changeDraft({ timestamp: recordTypedTime('') });
      publishing.publishModel.restore(saved);
      publishing.runPrimaryAction();
      assert.equal(page.last('publish') === undefined, isTyped);
    });
  }

  const newId = { field: 'value', name: 'id', id: '7', group: 0, mode: 'new' } as const;

  it('sends the suggested IDs with a schedule', () => {
    publishing.changeDraft({ every: '1s', suggestedIds: [newId] });
    publishing.runPrimaryAction();
    assert.deepEqual(page.posted.find((request) => request.type === 'schedule')?.draft.suggestedIds, [newId]);
  });

  it('shows the last sent value of a kept ID, but retains a later edit', () => {
    publishing.changeDraft({ value: '{"id":7}', suggestedIds: [newId] });
    chooseIdMode(0, 'same');
    assert.partialDeepStrictEqual(page.last('renewIds'), { chosenGroup: 0 });
    const changes = [{ ...newId, mode: 'same', nextId: '9' }] as const;
    const response = { type: 'nextIds', topic: draft.value.topic, changes } as const;
    page.receive(response);
    assert.equal(draft.value.value, '{"id":9}');
    publishing.changeDraft({ value: 'typed' });
    page.receive(response);
    assert.equal(draft.value.value, 'typed');
  });

  it('publishes once when Publish is clicked repeatedly', () => {
    publishing.changeDraft({ copies: 10 });
    publishing.publish();
    publishing.publish();
    assert.equal(page.posted.filter((message) => message.type === 'publish').length, 1);
    const sent = page.last('publish');
    assert.ok(sent?.type === 'publish' && sent.draft.copies === 10);
  });

  it('does not publish without an existing topic and partition', () => {
    publishing.changeDraft({ partition: 3 });
    publishing.publish();
    publishing.changeDraft({ partition: null, topic: 'other' });
    publishing.publish();
    publishing.changeDraft({ topic: '' });
    publishing.publish();
    assert.equal(page.last('publish'), undefined);
  });

  it('fills the form from an earlier message without publishing', () => {
    const [send] = sends.value;
    assert.ok(send !== undefined);
    publishing.editAgain(send);
    assert.deepEqual(draft.value, send.draft);
    assert.equal(page.last('publish'), undefined);
  });

  it('adds practice consumers to the watched group if it reads the topic, and otherwise to their own group', () => {
    page.receive({
      type: 'practice',
      practice: { group: '', topic: '', protocol: 'classic', consumers: [] },
    });
    assert.deepEqual(getPracticeTarget(topicName), practice);
    assert.deepEqual(getPracticeTarget('x.y'), { group: 'practice', topic: 'x.y' });
  });

  it('shows the requested consumer count before the host confirms it', () => {
    assert.equal(getPracticeCount(practice), 4);
    setPracticeConsumers(practice, getPracticeCount(practice) + 1);
    assert.equal(getPracticeCount(practice), 5);
    page.receive({ type: 'practice', practice: { ...practice, protocol: 'classic', consumers: [] } });
    assert.equal(getPracticeCount(practice), 5);
    page.receive({ type: 'error', error: { source: 'action', name: 'NETWORK', message: '', since: 0 } });
    assert.equal(getPracticeCount(practice), 0);
  });

  it('resets the consumer count when joining is declined', () => {
    const none = { group: '', topic: '', protocol: 'classic' as const, consumers: [] };
    page.receive({ type: 'practice', practice: none });
    setPracticeConsumers(practice, 1);
    page.receive({ type: 'practice', practice: none, rejected: true });
    assert.equal(getPracticeCount(practice), 0);
  });

  it('pauses and resumes the Groups view', () => {
    groups.togglePause();
    assert.equal(pausedGroup.value, live.value);
    groups.togglePause();
    assert.equal(pausedGroup.value, null);
  });

  it('selects the first group if the watched one does not exist in the new cluster', () => {
    page.receive({
      type: 'practice',
      practice: { group: '', topic: '', protocol: 'classic', consumers: [] },
    });
    watchGroup({ group: 'gone', topic: 'gone.too' });
    page.receive({
      type: 'cluster',
      cluster: { ...cluster.value, groups: ['shipping'], defaultGroup: 'shipping' },
    });
    assert.deepEqual(watch.value, { group: 'shipping', topic: '' });
  });

  it('keeps the group of a link until it has been listed and deleted', () => {
    const listGroups = (...names: string[]) =>
      page.receive({ type: 'cluster', cluster: { ...cluster.value, groups: names, defaultGroup: names[0] } });
    page.receive({ type: 'practice', practice: { ...practice, protocol: 'classic', consumers: [] } });
    page.receive({ type: 'show', view: 'groups', group: 'new' });
    listGroups('shipping');
    assert.equal(watch.value.group, 'new');
    listGroups('shipping', 'new');
    listGroups('shipping');
    assert.equal(watch.value.group, 'shipping');
  });

  it('replaces a deleted group although a link has named a topic', () => {
    page.receive({ type: 'practice', practice: { ...practice, protocol: 'classic', consumers: [] } });
    watchGroup({ group: 'deleted', topic: '' });
    page.receive({ type: 'show', view: 'groups', topic: 'deleted.too' });
    page.receive({ type: 'cluster', cluster: { ...cluster.value, defaultGroup: 'billing' } });
    assert.equal(watch.value.group, 'billing');
  });

  it('chooses the default group when Groups opens, and then keeps it', () => {
    const setDefault = (defaultGroup: string) =>
      page.receive({
        type: 'cluster',
        cluster: { ...cluster.value, groups: ['archive', 'shipping'], readers: [], defaultGroup },
      });
    const getSavedGroup = () => (page.saved as { groups: { group: string } }).groups.group;
    page.receive({ type: 'practice', practice: { ...practice, protocol: 'classic', consumers: [] } });
    openView('publish');
    watchGroup({ group: '', topic: '' });
    setDefault('archive');
    setDefault('shipping');
    assert.equal(getSavedGroup(), '');
    openView('groups');
    assert.equal(watch.value.group, 'shipping');
    setDefault('archive');
    openView('publish');
    openView('groups');
    assert.deepEqual([watch.value.group, getSavedGroup()], ['shipping', 'shipping']);
  });

  it('opens Groups on a reader of the new topic, and then keeps the group that the user selects', () => {
    const reader = { group: 'refunder', topic: 'refunds' };
    setTopics(topicName, reader.topic);
    page.receive({ type: 'cluster', cluster: { ...cluster.value, readers: [practice, reader] } });
    page.receive({ type: 'show', view: 'publish', topic: reader.topic });
    openView('groups');
    assert.deepEqual(watch.value, { ...reader, topic: '' });
    watchGroup(practice);
    openView('publish');
    openView('groups');
    assert.deepEqual(watch.value, practice);
  });

  it('opens the whole group from a link or the tree, whichever topic was selected before', () => {
    const readers = [practice, { group: 'refunder', topic: 'refunds' }];
    setTopics(topicName, 'refunds');
    page.receive({ type: 'cluster', cluster: { ...cluster.value, readers } });
    page.receive({ type: 'show', view: 'flow', topic: topicName });
    openGroup('refunder', undefined);
    assert.deepEqual(watch.value, { group: 'refunder', topic: '' });
    page.receive({ type: 'treeSelection', row: { topic: 'refunds' } });
    assert.deepEqual(watch.value, { group: 'refunder', topic: 'refunds' });
    page.receive({ type: 'treeSelection', row: { group: 'refunder' } });
    assert.deepEqual(watch.value, { group: 'refunder', topic: '' });
  });

  it('keeps watching an unlisted group while its coordinator is down', () => {
    watchGroup({ group: 'billing', topic: '' });
    page.receive({ type: 'group', group: sampleGroupTopicSnapshot() });
    page.receive({ type: 'cluster', cluster: { ...cluster.value, groups: ['shipping'] } });
    assert.deepEqual(watch.value, { group: 'billing', topic: '' });
  });

  it('keeps watching a new group on an existing topic', () => {
    watchGroup({ group: 'new', topic: topicName });
    page.receive({ type: 'cluster', cluster: { ...cluster.value, groups: ['shipping', 'billing'] } });
    assert.deepEqual(watch.value, { group: 'new', topic: topicName });
  });

  it('navigates to the view that a command requests', () => {
    page.receive({ type: 'show', view: 'publish', topic: 'a.b' });
    assert.equal(view.value, 'publish');
    assert.deepEqual(page.last('openView'), { type: 'openView', view: 'publish' });
    assert.equal(draft.value.topic, 'a.b');
    page.receive({ type: 'show', view: 'groups', group: 'billing' });
    assert.equal(view.value, 'groups');
    assert.deepEqual(page.last('watch'), { type: 'watch', watch: { group: 'billing', topic: '' } });
    page.receive({ type: 'group', group: sampleGroupTopicSnapshot() });
    assert.equal(live.value?.snapshot.group, 'billing');
  });

  describe('with suggestions', () => {
    const clock = useFakeClock();
    const headers = [{ key: '__TypeId__', value: 'shop.Order' }];
    const label = { source: '', canOpen: false, notes: [] };
    const suggest = (key: string, keyFormat = 'long', topic = 'orders'): void => {
      const fields = { key, keyFormat, value: `{"id":${key}}`, headers };
      page.receive({ type: 'suggestion', topic, suggestion: { ...label, fields } });
    };
    const content = () => [draft.value.key, draft.value.keyFormat, draft.value.value];

    beforeEach(() => {
      setTopics(topicName, 'orders');
      openView('publish');
      suggest('1', '', topicName);
      publishing.changeDraft({ topic: 'orders' });
    });

    // With a suggestion, the outer hook would start a real timer that the fake clock cannot clear.
    afterEach(() => {
      publishing.changeDraft({ topic: 'unused' });
      suggest('1', '', 'unused');
    });

    it('keeps the reason why nothing was published, until the user changes the form', () => {
      const failure = { field: null, message: 'No message was published.' };
      page.receive({ type: 'draftProblems', id: '', problems: [failure, { field: 'key', message: 'Bad.' }] });
      for (const key of ['14', '15']) {
        suggest(key);
        assert.deepEqual([draft.value.key, problems.value], [key, [failure]]);
      }
      publishing.changeDraft({ topic: topicName });
      suggest('1', '', topicName);
      assert.deepEqual(problems.value, []);
    });

    it('fills in an untouched form, and renews it after a publish', () => {
      assert.deepEqual(page.last('suggest'), { type: 'suggest', topic: 'orders' });
      suggest('14');
      assert.deepEqual([...content(), draft.value.headers], ['14', 'long', '{"id":14}', headers]);
      const [send] = sends.value;
      assert.ok(send !== undefined);
      page.posted = [];
      sending.value = { id: send.id, sent: 0, total: 1 };
      page.receive({ type: 'sends', sends: [{ ...send, error: null }], finished: send.id });
      assert.deepEqual(page.last('suggest'), { type: 'suggest', topic: 'orders', retainsSource: true });
      suggest('15');
      assert.deepEqual(content(), ['15', 'long', '{"id":15}']);
    });

    it("neither shows nor sends the previous topic's suggestion while the next one loads", () => {
      suggest('14');
      publishing.changeTopic(topicName);
      publishing.runPrimaryAction();
      assert.equal(page.last('publish'), undefined);
      assert.deepEqual([...content(), draft.value.headers], ['', '', '{}', []]);
    });

    it('reports a press during a send, until the next send starts', () => {
      publishing.changeDraft({ value: 'typed' });
      publishing.runPrimaryAction();
      publishing.runPrimaryAction();
      assert.equal(page.posted.filter(({ type }) => type === 'publish').length, 1);
      page.receive({ type: 'sends', sends: [], finished: sending.value?.id ?? '' });
      assert.equal(ignoredPress.value, 'sending');
      publishing.runPrimaryAction();
      assert.equal(ignoredPress.value, undefined);
    });

    it('sends typed text before the host has described the topic', () => {
      publishing.changeDraft({ value: 'typed' });
      publishing.runPrimaryAction();
      assert.equal(page.posted.findLast((request) => request.type === 'publish')?.draft.value, 'typed');
    });

    it('keeps typed text and gives it the suggested format, until the user resets the form', () => {
      publishing.changeDraft({ key: '13' });
      suggest('14');
      suggest('15');
      assert.deepEqual(content(), ['13', 'long', '{"id":14}']);
      acceptSuggestion();
      assert.deepEqual(content(), ['15', 'long', '{"id":15}']);
    });

    it('keeps an edited value when a lens requests a new suggestion', () => {
      suggest('14');
      publishing.changeDraft({ value: '{"broken"' });
      page.receive({
        type: 'show',
        view: 'publish',
        topic: 'orders',
        listener: { path: 'Orders.java', line: 8 },
      });
      suggest('15');
      assert.equal(draft.value.value, '{"broken"');
    });

    it("fills the form for a listener, keeps typed text, and sets up only the listener's topic", () => {
      suggest('14');
      publishing.changeDraft({ topic: 'parcels', key: 'typed' });
      const listener = { path: 'Parcels.java', line: 8 };
      page.receive({ type: 'show', view: 'publish', topic: 'parcels', listener });
      assert.deepEqual(page.last('suggest'), { type: 'suggest', topic: 'parcels', listener });
      page.receive({
        type: 'draftInfo',
        info: { ...(draftInfo.value ?? assert.fail()), topic: 'parcels', exists: false },
      });
      assert.deepEqual([publishing.canPublish(), draft.value.value], [false, '{}']);
      suggest('7', '', 'parcels');
      assert.deepEqual(content(), ['typed', '', '{"id":7}']);
      publishing.publish();
      assert.equal(page.posted.findLast((request) => request.type === 'publish')?.setsUp, true);
      publishing.changeDraft({ topic: 'parcel' });
      assert.equal(publishing.getSetUpStep(), undefined);
    });

    for (const [name, typesBefore, typesAfter] of [
      ['one type', [], []],
      ['several types', ['Placed', 'Paid'], ['Placed', 'Paid']],
      ['a new type', [], ['Placed', 'Paid']],
      ['a removed type', ['Placed', 'Paid'], []],
    ] as const) {
      it(`shows the sample of another topic's lens, and restores the input of a topic with ${name}`, () => {
        const selectLens = (topic: string, names: readonly string[] = []): string => {
          page.receive({ type: 'show', view: 'publish', topic, listener: { path: 'Shop.java', line: 1 } });
          const types = names.map((type) => ({ name: type, label: type }));
          const suggestion = { ...label, types, typeName: 'Placed', fields: { value: topic } };
          page.receive({ type: 'suggestion', topic, suggestion });
          return draft.value.value;
        };
        selectLens('orders', typesBefore);
        publishing.changeDraft({ key: 'k', value: 'typed', tombstone: true });
        assert.deepEqual([selectLens('loans'), draft.value.key, draft.value.tombstone], ['loans', '', false]);
        publishing.publishModel.restore(page.savedState.publish);
        assert.deepEqual([selectLens('orders', typesAfter), draft.value.key], ['typed', 'k']);
      });
    }

    it("exchanges the input for another handler's lens, but not if its type disappears", () => {
      const suggestType = (typeName: string): string => {
        const types = [typeName, 'Lost'].map((name) => ({ name, label: name }));
        const suggestion = { ...label, types, typeName, fields: { value: typeName } };
        page.receive({ type: 'suggestion', topic: 'refunds', suggestion });
        return draft.value.value;
      };
      const selectLens = (line: number): void =>
        page.receive({
          type: 'show',
          view: 'publish',
          topic: 'refunds',
          listener: { path: 'Orders.java', line },
        });
      selectLens(5);
      suggestType('Placed');
      publishing.changeDraft({ value: 'typed' });
      selectLens(9);
      assert.equal(suggestType('Paid'), 'Paid');
      selectLens(5);
      assert.equal(suggestType('Placed'), 'typed');
      assert.equal(suggestType('Renamed'), 'typed');
    });

    for (const [name, topic, typeName, names] of [
      ['the same lens', 'stock', 'Added', []],
      ["another topic's lens", 'shelves', 'Added', []],
      ["another type's lens", 'stock', 'Sold', ['Added', 'Sold']],
    ] as const) {
      it(`keeps the key and the headers of an edited value after ${name}`, () => {
        const types = names.map((type) => ({ name: type, label: type }));
        const selectLens = (id: string, lensTopic = 'stock', lensType = 'Added'): void => {
          const listener = { path: 'Stock.java', line: 1 };
          page.receive({ type: 'show', view: 'publish', topic: lensTopic, listener });
          const fields = { key: id, value: id, headers: [{ key: 'id', value: id }] };
          const suggestion = { ...label, types, typeName: lensType, fields };
          page.receive({ type: 'suggestion', topic: lensTopic, suggestion });
        };
        const ids = () => [draft.value.key, draft.value.headers[0]?.value, draft.value.value];
        selectLens('1');
        publishing.changeDraft({ value: '1 edited' });
        selectLens('2', topic, typeName);
        publishing.publishModel.restore(page.savedState.publish);
        selectLens('3');
        assert.deepEqual(ids(), ['1', '1', '1 edited']);
        publishing.clearForm();
        publishing.changeDraft({ value: 'typed' });
        selectLens('4');
        assert.deepEqual(ids(), ['4', '4', 'typed']);
      });
    }

    it('takes the key from its field until the user edits the key', () => {
      const suggestion = {
        ...label,
        fields: { key: '1', value: '{"id":1}' },
        keyField: { path: 'id', isQuoted: false },
      };
      page.receive({ type: 'suggestion', topic: 'orders', suggestion });
      const type = (value: string): string => {
        publishing.changeDraft({ value });
        return draft.value.key;
      };
      assert.deepEqual(['{"id":', '{}', '{"n":{{number.int}},"id":9007199254740993}'].map(type), [
        '1',
        '',
        '9007199254740993',
      ]);
      publishing.changeDraft({ key: 'mine' });
      assert.equal(type('{"id":2}'), 'mine');
    });

    it('keeps a draft with its topic when a message of another topic is edited', () => {
      publishing.changeDraft({ value: 'typed' });
      page.receive({ type: 'draft', draft: { ...initialDraft, topic: topicName, value: 'copy' } });
      suggest('2', '', topicName);
      assert.equal(draft.value.value, 'copy');
      publishing.changeTopic('orders');
      suggest('14');
      assert.equal(draft.value.value, 'typed');
    });

    it('keeps a deletion and its partition while the user visits another topic', () => {
      const original = { topic: 'orders', key: '13', keyFormat: '', partition: 2 };
      page.receive({ type: 'draft', draft: { ...initialDraft, topic: 'orders', key: '13', original } });
      for (const key of ['13', '14']) {
        suggest('14');
        publishing.changeDraft({ tombstone: true });
        publishing.changeTopic(topicName);
        suggest('2', '', topicName);
        assert.deepEqual([draft.value.tombstone, draft.value.original], [false, undefined]);
        publishing.changeTopic('orders');
        suggest('15');
        assert.deepEqual(
          [draft.value.key, draft.value.tombstone, draft.value.original],
          [key, true, original],
        );
        acceptSuggestion();
      }
    });

    it('clears the tombstone option when the user resets the form', () => {
      suggest('14');
      publishing.changeDraft({ key: '13', tombstone: true });
      acceptSuggestion();
      assert.deepEqual([draft.value.key, draft.value.tombstone], ['14', false]);
      undoReplacement();
      assert.deepEqual([draft.value.key, draft.value.tombstone], ['13', true]);
    });

    it('does not store a copied message as an edit of the default type', () => {
      const suggestType = (typeName: string): string => {
        const types = ['Small', 'Large'].map((name) => ({ name, label: name }));
        const suggestion = { ...label, types, typeName, fields: { value: typeName } };
        page.receive({ type: 'suggestion', topic: 'orders', suggestion });
        return draft.value.value;
      };
      publishing.editCopy({ ...initialDraft, topic: 'orders', value: 'copy' });
      suggestType('Small');
      publishing.changeDraft({ value: 'edited copy' });
      for (const name of ['Large', 'Small']) {
        selectType(name);
        assert.equal(suggestType(name), name);
      }
      undoReplacement();
      assert.equal(draft.value.value, 'edited copy');
    });

    it('has nothing to restore after an action that left the message as it was', () => {
      suggest('14');
      for (const action of [acceptSuggestion, () => publishing.editCopy(draft.value)]) {
        for (const key of ['1', '14']) publishing.changeDraft({ key });
        action();
        publishing.changeDraft({ key: '15' });
        assert.equal(canUndo(), false);
      }
    });

    it('restores replaced text, also after a reload', () => {
      const resend = (): void => page.receive({ type: 'draft', draft: { ...initialDraft, topic: 'orders' } });
      const example = (): void => page.receive({ type: 'schemaExample', side: 'value', text: '{}' });
      for (const replace of [resend, example, acceptSuggestion, publishing.clearForm]) {
        publishing.changeDraft({ value: replace.name });
        replace();
        replace();
        publishing.publishModel.restore(page.savedState.publish);
        undoReplacement();
        assert.equal(draft.value.value, replace.name);
      }
    });

    for (const topics of [['orders'], [topicName, 'orders']])
      it(`restores typed text after many messages of ${topics.join(' and ')} were opened`, () => {
        publishing.changeDraft({ value: 'typed' });
        for (let index = 0; index < 12; index++)
          for (const topic of topics) publishing.editCopy({ ...initialDraft, topic, value: `copy ${index}` });
        undoReplacement();
        assert.equal(draft.value.value, 'typed');
      });

    it('restores the text that was typed for the wrong topic, and keeps it there too', () => {
      publishing.changeDraft({ value: 'misplaced' });
      publishing.changeTopic(topicName);
      undoReplacement();
      assert.deepEqual([draft.value.topic, draft.value.value], [topicName, 'misplaced']);
      publishing.changeTopic('orders');
      assert.equal(draft.value.value, 'misplaced');
    });

    it('resets the count when a test message is loaded or selected, but not when it is renewed', () => {
      const suggestion = { ...label, isTestMessage: true, fields: { value: 'kept' } };
      const load = (): void => page.receive({ type: 'suggestion', topic: 'orders', suggestion });
      const counts = [load, load, () => selectType('other')].map((action) => {
        publishing.changeDraft({ copies: 50 });
        action();
        return draft.value.copies;
      });
      assert.deepEqual(counts, [1, 50, 1]);
    });

    it('opens the drafts that version 0.4.0 saved', () => {
      const stored = {
        topic: topicName,
        name: '',
        draft: { topic: topicName, value: 'stored' },
        edited: ['value'],
        sampleTopic: '',
      };
      const types = { form: null, picked: null, topic: topicName, edits: [stored] };
      publishing.publishModel.restore({ topic: 'orders', value: 'shown', editedFields: ['value'], types });
      assert.equal(draft.value.value, 'shown');
      publishing.changeTopic(topicName);
      assert.equal(draft.value.value, 'stored');
    });

    it('stores the suggested IDs with the draft, except for a key that was typed again', () => {
      const valueId = { field: 'value', name: 'id', id: '1', group: 0, mode: 'new' } as const;
      const ids = [{ field: 'key', name: 'key', id: '1', group: 0, mode: 'new' }, valueId] as const;
      const suggestion = { ...label, fields: { key: '1', value: '{"id":1}' }, ids };
      page.receive({ type: 'suggestion', topic: 'orders', suggestion });
      for (const key of ['', '1']) publishing.changeDraft({ key });
      publishing.changeTopic(topicName);
      assert.equal(draft.value.suggestedIds, undefined);
      publishing.publishModel.restore(page.savedState.publish);
      publishing.changeTopic('orders');
      assert.deepEqual(draft.value.suggestedIds, [
        { ...valueId, isResent: false, isUsed: false, source: undefined },
      ]);
    });

    it('stores the count and the options with their topic', () => {
      const options = { copies: 50, partition: 1, acks: '0', timestamp: '5', every: '1s', stopAfter: 3 };
      publishing.changeDraft(options);
      publishing.changeTopic(topicName);
      assert.deepEqual([draft.value.copies, draft.value.partition, draft.value.every], [1, null, '']);
      publishing.publishModel.restore(page.savedState.publish);
      publishing.changeTopic('orders');
      assert.deepEqual(draft.value, { ...draft.value, ...options });
    });

    it('retains a kept ID after a reload and a new suggestion', () => {
      const ids = [{ field: 'key', name: 'key', id: '1', group: 0, mode: 'new' }] as const;
      const suggestion = { ...label, fields: { key: '1', value: '{"id":1}' }, ids };
      page.receive({ type: 'suggestion', topic: 'orders', suggestion });
      chooseIdMode(0, 'same');
      publishing.publishModel.restore(page.savedState.publish);
      suggest('14');
      assert.deepEqual([draft.value.key, draft.value.suggestedIds?.[0]?.mode], ['1', 'same']);
    });

    it('keeps a selected format', () => {
      publishing.changeDraft({ keyFormat: 'integer' });
      suggest('14');
      assert.deepEqual(content(), ['1', 'integer', '{"id":14}']);
    });

    it('does not reinterpret typed text as bytes', () => {
      publishing.changeDraft({ key: 'anna' });
      suggest('14', 'string(base64)');
      assert.deepEqual(content().slice(0, 2), ['anna', '']);
    });

    it('keeps a pasted message, including its empty fields', () => {
      page.receive({ type: 'draft', draft: { ...initialDraft, topic: 'orders' } });
      suggest('14');
      assert.deepEqual(draft.value, { ...initialDraft, topic: 'orders' });
    });

    it("removes the previous topic's suggestion, and ignores a late one", () => {
      page.receive({ type: 'suggestion', topic: 'orders', suggestion: { ...label, fields: {} } });
      suggest('2', '', topicName);
      assert.deepEqual(content(), ['', '', initialDraft.value]);
    });

    it('checks once after typing, and disables a fix that would overwrite newer input', async () => {
      suggest('14');
      for (const value of ['{', '{"id":"1"}']) publishing.changeDraft({ value });
      await clock.advance(300);
      const checks = page.posted.filter((request) => request.type === 'checkDraft');
      assert.deepEqual(
        checks.map((check) => check.draft.value),
        ['{"id":"1"}'],
      );
      const change = { value: '{"id":1}' };
      const warnings = [{ field: 'value', message: '', fix: { label: '', change } }] as const;
      page.receive({ type: 'draftWarnings', id: checks[0]?.id ?? 0, warnings });
      assert.deepEqual([getWarnings('value'), isFixCurrent(change)], [warnings, true]);
      publishing.changeDraft({ value: '{"id":"12"}' });
      assert.equal(isFixCurrent(change), false);
    });
  });

  describe('with several topics', () => {
    beforeEach(() => {
      setTopics(topicName, 'orders', 'payments');
      page.receive({ type: 'show', view: 'messages', topic: 'orders' });
    });

    it('shares the selected topic between Messages and Publish', () => {
      openView('publish');
      assert.equal(draft.value.topic, 'orders');
      publishing.changeDraft({ topic: 'payments' });
      openView('messages');
      assert.deepEqual([list.query.value.topic, page.savedState.topic], ['payments', 'payments']);
    });

    for (const topic of ['orders.DLT', 'orders-retry-0', 'dead-letters']) {
      it(`moves the form to ${topic} only on request`, () => {
        setTopics('orders', topic);
        openView('publish');
        page.receive({ type: 'show', view: 'messages', topic });
        openView('publish');
        assert.equal(draft.value.topic, 'orders');
        openPublish(topic);
        assert.equal(draft.value.topic, topic);
      });
    }

    it('keeps the topic of a draft, even if that topic is not created yet', () => {
      for (const topic of [topicName, 'new']) {
        publishing.changeDraft({ topic, value: 'typed' });
        page.receive({ type: 'show', view: 'messages', topic: 'orders' });
        openView('publish');
        assert.equal(draft.value.topic, topic);
      }
    });

    it('keeps a draft with its topic while a cluster without that topic is selected', () => {
      const running = cluster.value;
      const switchCluster = (selected: string, topics: typeof running.topics): void => {
        page.receive({ type: 'clusters', clusters: { selected, all: [] } });
        page.receive({ type: 'cluster', cluster: { ...running, topics } });
      };
      switchCluster('embedded', running.topics);
      publishing.changeDraft({ value: 'typed' });
      openView('publish');
      switchCluster('other', [{ name: 'invoices', partitions: 1 }]);
      const topicOnOtherCluster = draft.value.topic;
      switchCluster('embedded', running.topics);
      assert.equal(topicOnOtherCluster, topicName);
      assert.deepEqual([draft.value.topic, draft.value.value], [topicName, 'typed']);
    });

    it('does not open on a deleted topic, and keeps the draft', () => {
      publishing.changeDraft({ value: 'typed' });
      setTopics('orders', 'payments');
      openView('publish');
      assert.deepEqual([draft.value.topic, draft.value.value], ['orders', initialDraft.value]);
      openView('groups');
      setTopics('payments', 'stock');
      openView('publish');
      assert.equal(draft.value.topic, '');
      publishing.changeTopic(topicName);
      assert.equal(draft.value.value, 'typed');
    });

    it('does not move the draft of a missing topic to the next topic', () => {
      publishing.changeDraft({ value: 'typed' });
      setTopics('orders', 'payments');
      for (const topic of ['orders', 'payments']) {
        publishing.changeTopic(topic);
        assert.equal(draft.value.value, initialDraft.value);
        publishing.changeTopic(topicName);
        assert.equal(draft.value.value, 'typed');
      }
    });

    it('leaves a draft with its topic when Flow opens another one', () => {
      publishing.changeDraft({ value: 'typed' });
      openPublish('orders');
      assert.equal(draft.value.value, initialDraft.value);
      openPublish(topicName);
      assert.equal(draft.value.value, 'typed');
    });
  });

  describe('in the Messages view', () => {
    const row = (offset: number) => ({
      partition: 0,
      offset,
      isNew: false,
      topic: topicName,
      timestamp: 1,
      key: null,
      binaryKey: false,
      value: '',
      kind: 'text' as const,
      cells: [],
      headers: 0,
      size: 1,
      sentBack: undefined,
      uncommitted: null,
    });

    before(() => {
      page.receive({ type: 'show', view: 'messages', topic: topicName });
      page.receive({ type: 'records', records: messagesState() });
      page.receive({ type: 'recordRows', rows: { first: 0, total: 900, items: [row(7), row(6)] } });
    });

    it('reads the requested topic from its tail', () => {
      const query = { topic: topicName, from: { kind: 'tail' }, partitions: null, uncommitted: false };
      assert.deepEqual(list.query.value, query);
      records.readAgain();
      assert.deepEqual(page.last('readRecords'), { type: 'readRecords', query: list.query.value });
      assert.equal(view.value, 'messages');
    });

    it('names the list that it sends back, so that the request for another topic is no repetition', () => {
      records.sendAllBack();
      assert.deepEqual(page.last('sendBack'), { type: 'sendBack', position: null, topic: topicName });
    });

    it('waits for a valid offset before reading from it', () => {
      page.posted = [];
      records.startFrom('offset');
      records.submitStartPosition('many');
      assert.deepEqual([page.posted, list.startInputError.value], [[], 'Enter an offset of 0 or higher']);
      records.submitStartPosition('18000');
      assert.deepEqual(list.query.value.from, { kind: 'offset', offset: 18_000 });
      assert.ok(page.last('readRecords') !== undefined);
      records.startFrom('tail');
    });

    it('selects a loaded row immediately, and any other row when it arrives', () => {
      records.selectRow(1);
      assert.deepEqual(page.last('selectRecord'), {
        type: 'selectRecord',
        position: { topic: topicName, partition: 0, offset: 6 },
        all: false,
      });
      page.posted = [];
      records.selectRow(500);
      assert.deepEqual(page.posted, []);
      page.receive({ type: 'recordRows', rows: { first: 500, total: 900, items: [row(3)] } });
      assert.deepEqual(page.last('selectRecord'), {
        type: 'selectRecord',
        position: { topic: topicName, partition: 0, offset: 3 },
        all: false,
      });
    });

    it('requests the rows around the visible ones', () => {
      records.handleScroll(640, 30);
      assert.deepEqual(page.last('recordsWindow'), { type: 'recordsWindow', first: 500, count: 400 });
    });

    it('pauses when scrolled down and resumes at the top', () => {
      page.receive({ type: 'records', records: messagesState() });
      list.pauseReason.value = null;
      records.handleScroll(12, 30);
      assert.deepEqual(
        [page.last('pauseRecords'), list.pauseReason.value],
        [{ type: 'pauseRecords', isPaused: true }, 'scroll'],
      );
      records.handleScroll(0, 30);
      assert.deepEqual(page.last('pauseRecords'), { type: 'pauseRecords', isPaused: false });
    });

    it('pauses and resumes', () => {
      records.togglePause();
      assert.equal(list.pauseReason.value, 'pause');
      page.receive({ type: 'records', records: { ...messagesState(), isPaused: true } });
      records.togglePause();
      assert.deepEqual(
        [page.last('pauseRecords'), list.pauseReason.value],
        [{ type: 'pauseRecords', isPaused: false }, null],
      );
    });

    it('remembers the value format per topic', () => {
      records.chooseFormat('hex');
      assert.equal(list.formats.value[topicName], 'hex');
    });

    it('reads the selected time range, with an open end if it reaches the present', () => {
      records.readTimeRange(1_000.4, null);
      assert.deepEqual(list.query.value.from, { kind: 'time', at: 1_000, until: null });
    });

    it('opens a message once its partition is loaded, unless the query has changed since', () => {
      const selections = () => page.posted.filter(({ type }) => type === 'selectRecord').length;
      const position = { topic: topicName, partition: 1, offset: 40 };
      const receiveRecords = () =>
        page.receive({ type: 'records', records: { ...messagesState(), query: list.query.value } });
      openMessage(topicName, position);
      assert.equal(selections(), 0);
      receiveRecords();
      assert.deepEqual(page.last('selectRecord'), { type: 'selectRecord', position, all: false });
      openMessage(topicName, position);
      const { query } = list;
      const requested = query.value;
      records.changeQuery({ from: { kind: 'tail' } });
      const before = selections();
      records.changeQuery(requested);
      receiveRecords();
      assert.equal(selections(), before);
    });

    it('resets the time range and partitions when the topic changes', () => {
      records.readTimeRange(1_000, 2_000);
      records.changeQuery({ partitions: [1] });
      records.changeQuery({ topic: 'other' });
      const query = { topic: 'other', from: { kind: 'tail' }, partitions: null, uncommitted: false };
      assert.deepEqual(page.last('readRecords'), { type: 'readRecords', query });
    });
  });

  describe('the mode of a search', () => {
    beforeEach(() => {
      records.changeQuery({ topic: 'orders' });
      records.changeFilter({ text: 'a', mode: 'regex', matchCase: true });
      page.receive({
        type: 'filterChosen',
        filter: { text: 'offset > 1', mode: 'expression', matchCase: false },
      });
    });

    afterEach(() => records.changeFilter(list.emptyFilter));

    it('stays while the expression is edited, and ends with its text', () => {
      records.changeFilter({ text: 'offset > 12' });
      assert.equal(list.filter.value.mode, 'expression');
      records.changeFilter({ text: '' });
      assert.deepEqual(list.filter.value, { text: '', mode: 'regex', matchCase: true });
    });

    it('ends with its search after a topic switch and a reload', () => {
      records.changeQuery({ topic: 'payments' });
      records.messagesModel.restore(structuredClone(page.savedState.messages));
      records.changeQuery({ topic: 'orders' });
      assert.equal(list.filter.value.mode, 'expression');
      records.replaceFilter('b');
      assert.equal(list.filter.value.mode, 'regex');
    });

    it('stays if the user chose it', () => {
      records.changeFilter({ mode: 'text' });
      records.changeFilter({ mode: 'expression' });
      records.changeFilter({ text: '' });
      for (const topic of ['payments', 'orders']) records.changeQuery({ topic });
      records.replaceFilter('offset > 2');
      assert.equal(list.filter.value.mode, 'expression');
    });
  });

  describe('the state that 0.5.0 saved', () => {
    after(() => records.messagesModel.restore({ filter: list.emptyFilter }));

    it('has the drafts and filters of all topics, even after a cluster switch', () => {
      const saved = JSON.parse(
        readFileSync(new URL('../fixtures/pageState-0.5.0.json', import.meta.url), 'utf8'),
      );
      records.messagesModel.restore(saved.messages);
      publishing.publishModel.restore(saved.publish);
      assert.deepEqual(page.savedState.messages, saved.messages);
      for (const selected of ['embedded', 'other', 'embedded'])
        page.receive({ type: 'clusters', clusters: { selected, all: [] } });
      setTopics('orders', 'payments');
      const query = { ...saved.messages.query, partitions: null };
      assert.deepEqual(page.savedState.messages, { ...saved.messages, query });
      for (const topic of ['orders', 'payments']) {
        publishing.changeTopic(topic);
        assert.equal(draft.value.key, `${topic}-1`);
        assert.equal(draft.value.value, `{"of":"${topic}"}`);
        assert.deepEqual(draft.value.headers, [{ key: 'source', value: 'test' }]);
      }
    });
  });
});

function messagesState(): MessagesState {
  return {
    query: { topic: topicName, from: { kind: 'tail' }, partitions: null, uncommitted: false },
    phase: 'live',
    read: 900,
    retained: 900,
    shown: 900,
    total: 900,
    unsearched: 0,
    hasOpenTransaction: false,
    limit: 5_000,
    limitBytes: 1_000_000,
    isLimitedByBytes: false,
    hasEvicted: false,
    isPartial: false,
    search: null,
    subsetGap: null,
    topics: { names: [topicName], missing: [], omitted: 0, completeness: 'complete' },
    isPaused: false,
    newer: 0,
    selected: null,
    filterError: null,
    filtering: false,
    unevaluated: null,
    filterWarnings: [],
    hasTypes: false,
    schemaProblem: null,
    columns: [],
    span: { from: 1, until: 1 },
    problems: [],
  };
}
