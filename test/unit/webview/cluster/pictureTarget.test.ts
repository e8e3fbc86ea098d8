import assert from 'node:assert/strict';
import type {
  DashboardUpdate,
  DashboardViewId,
  PictureTarget,
} from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { clusterModel } from '../../../../webview/cluster/clusterActions.ts';
import {
  changeTarget,
  chooseTopic,
  followSelection,
  followTopic,
  target,
} from '../../../../webview/cluster/pictureTarget.ts';
import { useChannel } from '../../../../webview/page/host.ts';
import * as frame from '../../../../webview/state/state.ts';
import { sampleGroupTopicSnapshot } from '../fixtures/sampleData.ts';

const initial: PictureTarget = { topic: 'orders', group: 'billing', partition: 6 };
const payments = { topic: 'payments', partition: 0 };
const stock = { group: 'stock' };

function receive(view: DashboardViewId, update: DashboardUpdate): void {
  frame.view.value = view;
  followSelection(update);
}

function groupUpdate(topic: string): DashboardUpdate {
  const group = { ...sampleGroupTopicSnapshot(), ...stock, topic, topics: ['payments', 'orders'] };
  return { type: 'group', group };
}

describe("the target of the Cluster view's picture", () => {
  const defaultView = frame.view.value;
  let posted: PictureTarget[];

  beforeEach(() => {
    posted = [];
    useChannel({
      postMessage: (message) => message.type === 'selectPicture' && posted.push(message.target),
      getState() {},
      setState() {},
      listen() {},
    });
    frame.selectedTopic.value = 'clicks';
    clusterModel.restore({ ...initial, followedTopic: 'clicks' });
  });

  afterEach(() => {
    clusterModel.restore(undefined);
    frame.view.value = defaultView;
    frame.selectedTopic.value = '';
  });

  const treeSelection = { type: 'treeSelection', row: stock } as const;
  const link = { type: 'show', view: 'cluster' } as const;
  const cases: readonly [title: string, act: () => void, change?: Partial<PictureTarget>][] = [
    ['starts another topic on its first page', () => chooseTopic('payments'), payments],
    ['keeps the page of the same topic', () => chooseTopic('orders')],
    ['keeps the page for another group', () => changeTarget(stock), stock],
    ['returns to the first page', () => changeTarget({ partition: 0 }), { partition: 0 }],
    ['follows a newly viewed topic', () => followTopic('payments'), payments],
    ['ignores a topic that was viewed earlier', () => followTopic('clicks')],
    ['stays if no topic was viewed', () => followTopic(undefined)],
    ['follows the side bar', () => receive('cluster', treeSelection), stock],
    ['ignores the side bar in another view', () => receive('flow', treeSelection)],
    ['follows a link', () => receive('cluster', { ...link, topic: 'payments' }), payments],
    ['ignores a link without a target', () => receive('cluster', link)],
    ['follows Groups', () => receive('groups', groupUpdate('payments')), { ...payments, ...stock }],
    ['keeps its topic if Groups shows all topics', () => receive('groups', groupUpdate('')), stock],
    ['ignores a group in another view', () => receive('cluster', groupUpdate('payments'))],
  ];
  for (const [title, act, change] of cases) {
    it(title, () => {
      act();
      const expected = { ...initial, ...change };
      assert.deepEqual(target.value, expected);
      assert.deepEqual(posted, change === undefined ? [] : [expected]);
    });
  }

  it('selects a chosen topic for the other views', () => {
    chooseTopic('payments');
    assert.equal(frame.selectedTopic.value, 'payments');
  });

  const defaults = { topic: '', group: '', partition: 0, followedTopic: '', filter: '', isFolded: false };
  const complete = { ...initial, followedTopic: 'payments', filter: 'ISR', isFolded: true };
  const savedStates: readonly [title: string, saved: unknown, expected: object][] = [
    ['its own state', complete, complete],
    ['the plain filter that 0.10.0 has saved', 'ISR', { ...defaults, filter: 'ISR' }],
    ['the defaults without a state', undefined, defaults],
    ['the defaults for invalid fields', { topic: 1, group: null, partition: 1.5, filter: [] }, defaults],
  ];
  for (const [title, saved, expected] of savedStates) {
    it(`restores ${title}`, () => {
      clusterModel.restore(saved);
      assert.deepEqual(clusterModel.saved.value, expected);
    });
  }
});
