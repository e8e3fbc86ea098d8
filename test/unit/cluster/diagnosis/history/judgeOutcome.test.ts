import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import {
  attributeCopies,
  type CopySource,
} from '../../../../../src/cluster/diagnosis/history/attributeCopies.ts';
import type { DeadLetterLink } from '../../../../../src/cluster/diagnosis/history/deadLetterLinks.ts';
import { describeOutcome } from '../../../../../src/cluster/diagnosis/history/describeOutcome.ts';
import { listGroupRecords } from '../../../../../src/cluster/diagnosis/history/groupRecord.ts';
import { judgeOutcome } from '../../../../../src/cluster/diagnosis/history/judgeOutcome.ts';
import type { GroupDelivery } from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';
import { describeStatus } from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { findNotableMessage } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { ConsumerScenario, orders } from '../consumerScenario.ts';
import { readGroups } from '../summarizeGroup.ts';

const letter: DeadLetterLink = {
  topic: 'pots-dlt',
  partition: 0,
  offset: 0,
  kind: 'deadLetter',
  group: 'kiln',
  reason: 'cracked',
};
const retry: DeadLetterLink = { ...letter, topic: 'pots-retry', kind: 'retry', reason: 'busy' };
const defaultSource: CopySource = {
  findWriter: () => undefined,
  findConsumer: () => undefined,
  listDeliveries: () => [deliver('kiln-retry')],
  listCopies: () => [],
};

function deliver(group: string, state: GroupDelivery['state'] = 'committed'): GroupDelivery {
  return { group, state, count: 1, isExceptional: false };
}

/** Returns the outcomes of the groups `kiln` and `glaze`. */
function judgeCopies(links: readonly DeadLetterLink[], source: Partial<CopySource> = {}): readonly string[] {
  const deliveries = attributeCopies([deliver('kiln'), deliver('glaze')], links, {
    ...defaultSource,
    ...source,
  });
  return deliveries.map((delivery) => describeOutcome(judgeOutcome(delivery), englishLocalizer));
}

function judgeOffsets(scenario: ConsumerScenario, ...offsets: readonly number[]): readonly string[] {
  scenario.run(1);
  const [record] = listGroupRecords(orders, scenario.cluster.progress, scenario.cluster.groups);
  return offsets.map((offset) => judgeOutcome(record?.read(offset, false) ?? assert.fail()).state);
}

describe('the outcome of a message with copies', () => {
  it('has a separate reason for each group', () => {
    assert.deepEqual(judgeCopies([letter, { ...letter, group: 'glaze', reason: 'wet' }]), [
      'failed: cracked',
      'failed: wet',
    ]);
  });

  it('blames a group without a header only if it is alone in the writing program', () => {
    const links = [{ ...letter, group: undefined }];
    const findWriter = () => ({ id: 1, pid: 1, program: 'kiln' });
    const findConsumer = (program: string) => ({ id: 2, pid: 2, program });
    assert.deepEqual(judgeCopies(links, { findWriter, findConsumer }), ['failed: cracked', 'committed it']);
    for (const source of [{ findWriter }, { findConsumer }, { findWriter, findConsumer: findWriter }])
      assert.deepEqual(judgeCopies(links, source), ['committed it', 'committed it']);
  });

  it('does not blame the only group for the copy of another program', () => {
    const deliveries = attributeCopies([deliver('glaze')], [{ ...letter, group: undefined }], {
      findWriter: () => ({ id: 1, pid: 1, program: 'kiln' }),
      findConsumer: () => ({ id: 2, pid: 2, program: 'glaze' }),
      listDeliveries: () => [],
      listCopies: () => [],
    });
    assert.deepEqual(deliveries.map(judgeOutcome), [{ state: 'committed' }]);
  });

  it('follows a retry to its commit or its dead letter', () => {
    assert.deepEqual(judgeCopies([retry]), ['committed it after one retry', 'committed it']);
    assert.equal(judgeCopies([{ ...letter, group: 'kiln-retry' }, retry])[0], 'failed: cracked');
    assert.equal(judgeCopies([retry], { listCopies: () => [letter] })[0], 'failed: cracked');
  });

  it('finds the reader of a retry topic among other groups', () => {
    for (const [groups, expected] of [
      [['audit', 'kiln'], 'committed it after one retry'],
      [['worker'], 'committed it after one retry'],
      [['audit', 'worker'], 'scheduled a retry: busy'],
      [['glaze'], 'scheduled a retry: busy'],
    ] as const) {
      const listDeliveries = () => groups.map((group) => deliver(group));
      assert.equal(judgeCopies([retry], { listDeliveries })[0], expected);
    }
  });

  it('follows only its own copies of a retry copy', () => {
    const judge = (group: string | undefined) =>
      judgeCopies([retry], { listCopies: () => [{ ...letter, group }] })[0];
    assert.deepEqual(['kiln-retry', undefined, 'glaze'].map(judge), [
      'failed: cracked',
      'failed: cracked',
      'committed it after one retry',
    ]);
  });

  it('is no recovery if the retry copy was skipped or passed over', () => {
    const judge = (delivery: GroupDelivery) => judgeCopies([retry], { listDeliveries: () => [delivery] })[0];
    assert.equal(judge(deliver('kiln', 'skipped')), 'failed: busy');
    assert.equal(
      judge({ ...deliver('kiln'), wasPassedOver: true }),
      'committed it only with a later message',
    );
  });

  it('has the reason of the latest retry, unless there is a dead letter', () => {
    const later = { ...retry, offset: 1, reason: 'wet' };
    assert.equal(judgeCopies([retry, later], { listDeliveries: () => [] })[0], 'scheduled a retry: wet');
    assert.equal(judgeCopies([letter, { ...later, kind: 'unknown' }])[0], 'failed: cracked');
  });

  it('marks a group without a header only if it is the one known receiver', () => {
    function listMarks(...counts: readonly (number | undefined)[]): readonly boolean[] {
      const deliveries = counts.map((count, index) => ({ ...deliver(`group-${index}`), count }));
      return attributeCopies(deliveries, [{ ...letter, group: undefined }], defaultSource).map(
        ({ isExceptional }) => isExceptional,
      );
    }
    assert.deepEqual(listMarks(0, 1), [false, true]);
    assert.deepEqual(listMarks(0, undefined), [false, false]);
    assert.deepEqual(listMarks(1, undefined), [false, false]);
  });

  it('distinguishes programs with the same name by their folder', () => {
    const findConsumer = (folder: string) => ({ id: 1, pid: 1, program: 'index.js', folder });
    const source = { findConsumer, findWriter: () => findConsumer('glaze') };
    assert.deepEqual(judgeCopies([{ ...letter, group: undefined }], source), [
      'committed it',
      'failed: cracked',
    ]);
  });

  it('waits until its own retry group has committed every copy', () => {
    const sources: readonly Partial<CopySource>[] = [
      { listDeliveries: () => [] },
      { listDeliveries: () => [deliver('glaze-retry')] },
      { listDeliveries: ({ offset }) => [deliver('kiln-retry', offset === 0 ? 'received' : 'committed')] },
      { listCopies: () => [retry] },
    ];
    for (const source of sources)
      assert.equal(judgeCopies([retry, { ...retry, offset: 1 }], source)[0], 'scheduled a retry: busy');
  });

  it('does not treat a commit in a possible dead-letter topic as a recovery', () => {
    assert.equal(judgeCopies([{ ...retry, kind: 'unknown' }])[0], 'failed: busy');
  });
});

describe('the outcome of a message with a late commit', () => {
  for (const family of ['java', 'librdkafka'] as const) {
    it(`keeps the warning if ${family} commits only the next message`, () => {
      const scenario = new ConsumerScenario(family).start().publish(1).fetch(0, 1);
      scenario.run(20);
      scenario.publish(1).fetch(1).commit(2);
      assert.deepEqual(judgeOffsets(scenario, 0, 1), ['passedOver', 'committed']);
      const readGroup = () => readGroups(scenario.cluster)[0] ?? assert.fail();
      assert.equal(describeStatus(readGroup(), englishLocalizer), 'committed only with a later message');
      assert.deepEqual(findNotableMessage(readGroup()), { ...orders, offset: 0 });
      scenario.run(301);
      assert.equal(describeStatus(readGroup(), englishLocalizer), 'caught up');
    });
  }

  it('keeps the warning of several unacknowledged messages', () => {
    const scenario = new ConsumerScenario('java').start().publish(1).fetch(0, 1);
    scenario.run(3);
    scenario.publish(1).fetch(1, 2).run(20);
    scenario.publish(1).fetch(2).commit(3);
    assert.deepEqual(judgeOffsets(scenario, 0, 1, 2), ['passedOver', 'passedOver', 'committed']);
  });

  it('is a plain commit after a slow handler', () => {
    const scenario = new ConsumerScenario('java').start().publish(1).fetch(0, 1);
    scenario.run(20, 'blocked');
    scenario.publish(1).commit(1).fetch(1).commit(2);
    assert.deepEqual(judgeOffsets(scenario, 0, 1), ['committed', 'committed']);
  });

  it('keeps the warning if the commit follows the next message only after a while', () => {
    const scenario = new ConsumerScenario('librdkafka').start().publish(1).fetch(0, 1);
    scenario.run(20);
    scenario.publish(1).fetch(1).run(10);
    assert.deepEqual(judgeOffsets(scenario.commit(2), 0, 1), ['passedOver', 'committed']);
  });
});

describe('the outcome of an exceptional delivery', () => {
  const delivery = { group: 'billing', state: 'committed', count: 3, isExceptional: true } as const;

  it('distinguishes a skipped message from one that was never received', () => {
    assert.equal(judgeOutcome({ ...delivery, state: 'skipped' }).state, 'skipped');
    assert.equal(judgeOutcome({ ...delivery, state: 'skipped', count: 0 }).state, 'missed');
  });

  it('warns about an uncommitted or repeated message only if it is exceptional', () => {
    const normal = { ...delivery, isExceptional: false };
    assert.equal(judgeOutcome({ ...delivery, state: 'received' }).state, 'stuck');
    assert.equal(judgeOutcome({ ...normal, state: 'received' }).state, 'waiting');
    assert.equal(judgeOutcome({ ...normal, repeat: { reason: 'seek', at: 1 } }).state, 'committed');
    assert.equal(judgeOutcome(delivery).state, 'committed');
  });

  it('has the reason of the first dead letter, unless the group has received the message again', () => {
    const copies = [{ link: letter }, { link: { ...letter, offset: 1, reason: 'full' } }];
    assert.equal(judgeOutcome({ ...delivery, copies }).copy?.reason, 'cracked');
    const repeat = { reason: 'offsetReset', at: 1 } as const;
    assert.equal(judgeOutcome({ ...delivery, copies, repeat }).copy?.reason, 'full');
  });

  it('distinguishes a commit after seeks from one after a restart', () => {
    assert.equal(judgeOutcome({ ...delivery, repeat: { reason: 'seek', at: 1 } }).state, 'retried');
    assert.equal(judgeOutcome({ ...delivery, repeat: { reason: 'restart', at: 1 } }).state, 'repeated');
  });
});
