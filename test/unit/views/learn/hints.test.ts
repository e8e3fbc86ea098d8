/** Tests that the hint of a waiting step is true, and does not request what the user has already done. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { learnTopic } from '../../../../src/views/learn/lesson.ts';
import { allLessons } from '../../../../src/views/learn/lessons.ts';
import { createHistory, lenientRules, runCheck, type SnapshotOptions } from './lessonFixtures.ts';

const lessons = allLessons(englishLocalizer, lenientRules);
const one = { a: [0] };

function check(lesson: number, step: number, ...states: readonly SnapshotOptions[]): string {
  return runCheck(lessons[lesson - 1] ?? assert.fail(), step, createHistory(states));
}

function withLag(seconds: number, lag: number): SnapshotOptions {
  return { seconds, ends: [lag], committed: [0], members: one };
}

function withKeys(...keys: readonly (string | null)[]): SnapshotOptions {
  return { written: keys.map((key, offset) => ({ key, partition: 0, offset })) };
}

describe('lesson hints', () => {
  it('accepts three messages in one partition after one in another partition', () => {
    const written = [1, 0, 0, 0].map((partition, offset) => ({ key: 'order-17', partition, offset }));
    assert.match(check(2, 1, {}, { written: written.slice(0, 3) }), /^waiting: The last 3 .* different/);
    assert.match(check(2, 1, {}, { written }), /^completed: .* partition 0, .* offsets 1, 2, 3\./);
  });

  it('does not request another key if the topic has one partition', () => {
    const now = { ...withKeys('order-18'), leaders: [1] };
    assert.equal(check(2, 2, { leaders: [1] }, now), 'waiting: The topic has too few partitions: 1.');
  });

  it('does not accept the first key in another partition as another key', () => {
    const written = [{ key: 'order-17', partition: 1, offset: 0 }];
    assert.equal(check(2, 2, {}, { written }), 'waiting: It has the key order-17, too. Use another key.');
  });

  it('does not report that a consumer has caught up after an offset reset without one', () => {
    assert.match(
      check(3, 3, withLag(0, 800), { ...withLag(9, 0), members: {} }),
      /^waiting: .* One is needed/,
    );
  });

  it('describes the key of the last message', () => {
    assert.match(check(2, 3, {}, withKeys(null, 'order-99')), /^waiting: .* keys such as order-99\./);
    assert.match(check(2, 3, {}, withKeys('order-99', null)), /has no key/);
  });

  it('reports a rate of 0 only if no messages arrive', () => {
    assert.equal(check(3, 1, withLag(0, 0), withLag(2, 60)), 'waiting: ');
    assert.match(check(3, 1, withLag(0, 0), withLag(20, 0)), /per second: 0\./);
  });

  it('reports the measured change of a lag that falls or is still small', () => {
    assert.match(check(3, 2, withLag(0, 400), withLag(4, 200)), /^waiting: The lag went from 400 to 200/);
    assert.match(check(3, 2, withLag(0, 0), withLag(4, 45)), /^waiting: The lag went from 0 to 45/);
  });

  it('requests a higher speed only while the practice consumers are too slow', () => {
    const checkAt = (...consumerRates: number[]) => {
      const consumers = consumerRates.map(() => ({ name: 'a', isKilled: false, read: [] }));
      return check(3, 3, withLag(0, 800), { ...withLag(4, 900), consumers, consumerRates });
    };
    assert.match(checkAt(10), /Raise the speed/);
    assert.match(checkAt(0), /Raise the speed/);
    for (const rates of [[50], [200], [25, 25], []]) {
      assert.equal(checkAt(...rates), 'waiting: The lag is 900. This step ends at 30.');
    }
    assert.match(check(3, 3, withLag(0, 800), { ...withLag(4, 900), members: {} }), /: 0\. One is needed/);
  });

  it('counts the members of a group that is empty, too large or rebalancing', () => {
    assert.match(check(4, 1, { members: {} }), /group: 0\. This step needs 1\./);
    assert.match(check(4, 1, { members: { a: [0, 1], b: [2] } }), /group: 2\. This step needs 1\./);
    assert.match(check(4, 1, { members: one }), /not stable yet/);
    assert.match(check(7, 1, { members: one, state: 'PreparingRebalance' }), /group: 1\./);
  });

  it('does not report a new member as one that rejoined', () => {
    assert.equal(check(4, 4, { members: one }, { members: { ...one, b: [] } }), 'waiting: ');
  });

  it('names the partition that the next consumer has not read', () => {
    const read = (partition: number) => [{ topic: learnTopic, partition, first: 1, next: 2 }];
    const next = { name: 'b', isKilled: false, read: read(2) };
    const consumers = [{ name: 'a', isKilled: true, read: read(0) }, next];
    assert.match(check(5, 2, { committed: [7], members: {} }, { consumers: [next] }), /from partition 0 yet/);
    assert.match(check(5, 3, {}, { consumers, members: { a: [0], b: [] } }), /waits up to 10 s for a/);
    assert.match(check(5, 3, {}, { consumers, members: { b: [0] } }), /from partition 0 yet/);
  });

  it('does not report an earlier kill as a stop, or a broker that is down as running', () => {
    assert.equal(check(6, 1, { nodes: ['killed', 'running', 'running'] }), 'offTrack: Broker 1 is down.');
    const twoDown = { leaders: [2], nodes: ['killed', 'killed', 'running'] } as const;
    assert.equal(check(6, 1, twoDown), 'offTrack: Broker 1 is down.');
  });

  it('does not deny a new coordinator while the group rebalances or is empty', () => {
    const checkAfterKill = (now: SnapshotOptions) => {
      const history = createHistory(
        [{ members: one }, { seconds: 2, nodes: ['killed', 'running', 'running'], members: one, ...now }],
        [{ type: 'nodeAction', at: 5, request: { type: 'killNode', nodeId: 1 } }],
      );
      return runCheck(lessons[6] ?? assert.fail(), 2, history);
    };
    assert.match(checkAfterKill({}), /no new coordinator/);
    assert.match(checkAfterKill({ coordinator: 2, state: 'PreparingRebalance' }), /not stable yet/);
    assert.match(checkAfterKill({ coordinator: 2, members: {} }), /^completed/);
  });

  it('does not deny a controller that has just been elected', () => {
    assert.equal(check(8, 3, { controller: 1 }, { seconds: 30, controller: 2 }), 'waiting: ');
  });

  it('does not report a selection while the comparison is hidden', () => {
    assert.match(check(9, 3, {}), /does not show ZooKeeper/);
    assert.match(check(9, 3, { shown: { comparedPartitions: 1_000 } }), /Fewer partitions/);
  });

  it('does not deny that the suggested topic exists when the lesson is repeated', () => {
    const existing = { otherTopics: ['shop.payment.event.created.v1'] };
    assert.equal(check(10, 2, existing), 'waiting: No new topic has been created yet.');
  });
});
