/** Tests when the state of a cluster, a topic and an action ends. */
import assert from 'node:assert/strict';
import { batch, effect, signal } from '@preact/signals-core';
import { clusterLifetime, createActionLifetime } from '../../../../webview/page/lifetime.ts';
import { cluster, createTopicLifetime } from '../../../../webview/state/state.ts';

describe('lifetimes', () => {
  const topic = signal('orders');
  const query = signal(0);
  const topicLifetime = createTopicLifetime(() => topic.value);
  const ofCluster = clusterLifetime.signal('');
  const ofTopic = topicLifetime.signal('');
  const ofAction = createActionLifetime(topicLifetime, () => query.value).variable('');
  const read = (): readonly string[] => [ofCluster.value, ofTopic.value, ofAction.value];

  function setTopicIds(...ids: readonly string[]): void {
    cluster.value = { ...cluster.value, topics: ids.map((id) => ({ name: 'orders', id, partitions: 1 })) };
  }

  beforeEach(() => {
    topic.value = 'orders';
    for (const state of [ofCluster, ofTopic, ofAction]) state.value = 'set';
  });

  afterEach(() => clusterLifetime.end());

  it('ends the children with the cluster', () => {
    clusterLifetime.end();
    assert.deepEqual(read(), ['', '', '']);
  });

  it('ends an action without its topic', () => {
    query.value++;
    assert.deepEqual(read(), ['set', 'set', '']);
  });

  it('does not revive the state when the user returns to a topic', () => {
    topic.value = 'payments';
    topic.value = 'orders';
    assert.deepEqual(read(), ['set', '', '']);
  });

  it('ends a topic that is recreated, but not one that is created or briefly unlisted', () => {
    setTopicIds('first');
    setTopicIds();
    setTopicIds('first');
    assert.deepEqual(read(), ['set', 'set', 'set']);
    setTopicIds('second');
    assert.deepEqual(read(), ['set', '', '']);
  });

  it('keeps a value that a batch sets for the new topic', () => {
    batch(() => {
      topic.value = 'payments';
      ofTopic.value = 'new';
    });
    assert.equal(ofTopic.value, 'new');
  });

  it('never renders the old state with the new topic', () => {
    const rendered: string[] = [];
    const stop = effect(() => void rendered.push(`${topic.value}:${ofTopic.value}`));
    topic.value = 'payments';
    stop();
    assert.deepEqual(rendered, ['orders:set', 'payments:']);
  });
});
