/**
 * Tests the feedback of lesson checks for wrong or incomplete actions. Other tests complete the lessons on a
 * live cluster.
 */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { learnGroup, learnTopic } from '../../../../src/views/learn/lesson.ts';
import { controllerLesson } from '../../../../src/views/learn/lessons/controller.ts';
import { coordinatorLesson } from '../../../../src/views/learn/lessons/coordinator.ts';
import { keysLesson } from '../../../../src/views/learn/lessons/keys.ts';
import { lagLesson } from '../../../../src/views/learn/lessons/lag.ts';
import { leaderLesson } from '../../../../src/views/learn/lessons/leader.ts';
import { namesLesson } from '../../../../src/views/learn/lessons/names.ts';
import { partitionsLesson } from '../../../../src/views/learn/lessons/partitions.ts';
import { resumingLesson } from '../../../../src/views/learn/lessons/resuming.ts';
import { sharingLesson } from '../../../../src/views/learn/lessons/sharing.ts';
import {
  createHistory,
  createSnapshot,
  lenientRules,
  runCheck,
  type SnapshotOptions,
} from './lessonFixtures.ts';

const killed = (nodeId: number, at: number) =>
  ({ type: 'nodeAction', at, request: { type: 'killNode', nodeId } }) as const;
const firstKilled = ['killed', 'running', 'running'] as const;
const fiveMembers = { a: [0], b: [1], c: [2], d: [], e: [] };
const read = (partition: number, first: number, next: number) => ({
  topic: learnTopic,
  partition,
  first,
  next,
});

describe('lesson checks', () => {
  it('requires three partitions, and messages in more than one', () => {
    const lesson = partitionsLesson(englishLocalizer);
    assert.equal(
      runCheck(lesson, 1, createHistory([{ leaders: [] }])),
      'waiting: The topic does not exist yet.',
    );
    assert.equal(
      runCheck(lesson, 1, createHistory([{ leaders: [1] }])),
      'offTrack: The topic has too few partitions: 1.',
    );
    assert.match(
      runCheck(lesson, 1, createHistory([{ leaders: [1, -1, 2] }])),
      /^waiting: Not every partition/,
    );
    assert.equal(
      runCheck(lesson, 1, createHistory([{ leaders: [1, 3, 1] }])),
      'completed: Each of its 3 partitions has one broker as its leader.',
    );
    const arrived = (...ends: readonly number[]) => createHistory([{ ends: [5, 0, 0] }, { ends }]);
    assert.match(runCheck(lesson, 2, arrived(9, 0, 0)), /4 of 12/);
    assert.match(runCheck(lesson, 2, arrived(17, 0, 0)), /Use different keys/);
    assert.match(
      runCheck(lesson, 2, arrived(10, 7, 0)),
      /^completed: New messages: 5 in partition 0, 7 in partition 1\./,
    );
  });

  it("waits for the user's own message, although the traffic continues", () => {
    const lesson = leaderLesson(englishLocalizer);
    assert.equal(
      runCheck(lesson, 2, createHistory([{}, { ends: [4, 5, 6] }])),
      'waiting: No message from you has arrived.',
    );
    const written = [{ key: null, partition: 1, offset: 4 }];
    assert.equal(
      runCheck(lesson, 2, createHistory([{}, { written, isr: [2, 3] }])),
      'completed: It arrived in partition 1, while 2 of 3 replicas were in sync.',
    );
  });

  it('waits until the leader and the coordinator have returned, or reports that they have not', () => {
    const heldBy = (id: number, seconds: number) => ({
      seconds,
      leaders: [id],
      coordinator: id,
      members: fiveMembers,
    });
    const restart = [{ ...heldBy(3, 0), nodes: ['running', 'killed', 'running'] as const }, heldBy(3, 1)];
    for (const lesson of [leaderLesson(englishLocalizer), coordinatorLesson(englishLocalizer)]) {
      assert.equal(runCheck(lesson, 3, createHistory(restart)), 'waiting: ');
      assert.match(
        runCheck(lesson, 3, createHistory([...restart, heldBy(2, 5)])),
        /^completed: Broker 2 .* again/,
      );
      assert.match(
        runCheck(lesson, 3, createHistory([...restart, heldBy(3, 21)])),
        /^completed: After 20 s, broker 3 still had/,
      );
    }
  });

  it('reports the return of a leader that the user started before the last step', () => {
    const lesson = leaderLesson(englishLocalizer);
    const start = createSnapshot({ leaders: [2] });
    const checkWithLeader = (id: number) =>
      runCheck(lesson, 3, { ...createHistory([{ leaders: [3] }, { seconds: 1, leaders: [id] }]), start });
    assert.equal(checkWithLeader(3), 'waiting: ');
    assert.match(checkWithLeader(2), /^completed: Broker 2 .* the leader again/);
  });

  it('names the controller only after a second election has become unlikely', () => {
    const lesson = controllerLesson(englishLocalizer);
    const elections = [{ controller: 1 }, { seconds: 4, controller: 2 }];
    assert.match(runCheck(lesson, 3, createHistory(elections)), /^waiting/);
    assert.match(
      runCheck(lesson, 3, createHistory([...elections, { seconds: 7, controller: 2 }])),
      /^completed: The majority elected broker 2/,
    );
  });

  it('does not count the time in which the snapshots repeat one reading', () => {
    const { snapshots, ...history } = createHistory([{ controller: 1 }, { seconds: 7, controller: 1 }]);
    const now = { ...history.now, reading: history.start.reading };
    const repeated = { ...history, now, snapshots: [...snapshots.slice(0, -1), now] };
    assert.match(runCheck(controllerLesson(englishLocalizer), 3, repeated), /^waiting/);
  });

  it('does not name a controller that a later election has replaced, while the metadata is outdated', () => {
    const history = createHistory([{ controller: 1 }, { seconds: 7, controller: 1 }]);
    const checkAfterElection = (nodeId: number) => {
      const events = [{ type: 'controller' as const, at: history.now.at, nodeId, before: 2 }];
      return runCheck(controllerLesson(englishLocalizer), 3, { ...history, events });
    };
    assert.match(checkAfterElection(3), /^waiting/);
    assert.match(checkAfterElection(1), /^completed: The majority elected broker 1/);
  });

  it('names the current leader if it moves before the kill', () => {
    const history = createHistory([{ leaders: [3] }, { seconds: 1, leaders: [1] }]);
    assert.equal(leaderLesson(englishLocalizer).steps[0]?.action(history)?.label, 'Kill broker 1');
  });

  it('waits until one consumer has fallen behind, and until three have caught up', () => {
    const lesson = sharingLesson(englishLocalizer);
    const one = (lag: number) => ({ ends: [lag, 0, 0], committed: [0, 0, 0], members: { a: [0, 1, 2] } });
    const three = (lag: number) => ({ ...one(lag), seconds: 4, members: { a: [0], b: [1], c: [2] } });
    assert.match(runCheck(lesson, 1, createHistory([one(99)])), /^waiting: The lag is 99/);
    assert.match(runCheck(lesson, 1, createHistory([one(104)])), /^completed: .* reached 104/);
    assert.match(runCheck(lesson, 2, createHistory([one(130), three(60)])), /^waiting/);
    assert.match(runCheck(lesson, 2, createHistory([one(130), three(12)])), /from 130 to 12 in 4 s/);
  });

  it('counts from the first known end offset, or from 0 in a new topic', () => {
    const run = createHistory([{ ends: [] }, { ends: [4, 5, 6] }]);
    assert.match(runCheck(partitionsLesson(englishLocalizer), 2, run), /0 of 12/);
    assert.match(
      runCheck(partitionsLesson(englishLocalizer), 2, { ...run, start: createSnapshot({ leaders: [] }) }),
      /^completed/,
    );
  });

  it('checks message keys from any producer', () => {
    const lesson = keysLesson(englishLocalizer);
    const message = (key: string | null, partition: number, offset = 0) => ({ key, partition, offset });
    const withWritten = (...written: readonly ReturnType<typeof message>[]) =>
      createHistory([{}, { written }]);
    assert.match(runCheck(lesson, 1, withWritten(message('order-17', 0))), /1 of 3/);
    assert.match(runCheck(lesson, 2, withWritten(message('order-17', 0))), /partition 0, too/);
    assert.match(runCheck(lesson, 3, withWritten(message(null, 0))), /has no key/);
    assert.match(
      runCheck(lesson, 3, withWritten(message('anna', 1))),
      /^completed: With 3 partitions, the key anna/,
    );
  });

  it('shows the parts of the message that was read, also without a value or headers', () => {
    const written = [0, 1, 2].map((offset) => ({ key: 'order-17', partition: 0, offset, value: null }));
    const status = keysLesson(englishLocalizer).steps[0]?.check(createHistory([{}, { written }]));
    assert.deepEqual(status?.kind === 'completed' && status.parts, [
      { label: 'Key', text: 'order-17' },
      { label: 'Value', text: 'tombstone' },
      { label: 'Headers', text: 'none' },
    ]);
  });

  it("reports a key's own partition, also if the user selected another one", () => {
    for (const partition of [0, 1, 2]) {
      const history = createHistory([{}, { written: [{ key: 'anna', partition, offset: 0 }] }]);
      assert.match(runCheck(keysLesson(englishLocalizer), 3, history), /always belongs to partition 1\./);
    }
  });

  it('measures the growth of the lag only after the first commit', () => {
    const members = { a: [0] };
    const joined = { ends: [100], waiting: 0, members };
    const reading = (seconds: number, end: number) => ({ seconds, ends: [end], committed: [10], members });
    const check = (...states: SnapshotOptions[]) =>
      runCheck(lagLesson(englishLocalizer), 2, createHistory(states));
    assert.equal(check(joined, reading(4, 220)), 'waiting: ');
    assert.match(check(joined, reading(4, 220), reading(8, 340)), /grew from 210 to 330 in 4 s/);
  });

  it('measures the catch-up from the highest lag, and not from the start of the step', () => {
    const members = { a: [0], b: [1], c: [2] };
    const at = (seconds: number, lag: number) => ({
      seconds,
      ends: [lag, 0, 0],
      committed: [0, 0, 0],
      members,
    });
    const history = createHistory([at(0, 100), at(20, 300), at(26, 12)]);
    assert.match(runCheck(lagLesson(englishLocalizer), 3, history), /caught up in 6 s/);
    assert.match(runCheck(sharingLesson(englishLocalizer), 2, history), /from 300 to 12 in 6 s/);
  });

  it('measures lag over several seconds', () => {
    const lesson = lagLesson(englishLocalizer);
    const at = (seconds: number, end: number, committed: number) => ({
      seconds,
      ends: [end],
      committed: [committed],
      members: { a: [0] },
    });
    assert.equal(
      runCheck(lesson, 1, createHistory([at(0, 0, 0), at(1, 6, 0), at(5, 126, 0)])),
      'completed: 120 messages arrived in 4 s.',
    );
    assert.equal(
      runCheck(lesson, 2, createHistory([at(0, 0, 0), at(4, 120, 40)])),
      'completed: The lag grew from 0 to 80 in 4 s.',
    );
    assert.match(runCheck(lesson, 2, createHistory([at(0, 80, 0), at(4, 200, 120)])), /went from 80 to 80/);
    assert.match(runCheck(lesson, 1, createHistory([at(0, 0, 0), at(1, 0, 0), at(5, 90, 0)])), /^waiting/);
    const beforeJoin = { ...at(0, 0, 0), members: {} };
    assert.equal(runCheck(lesson, 2, createHistory([beforeJoin, at(4, 470, 6)])), 'waiting: ');
    assert.match(
      runCheck(lesson, 3, createHistory([at(0, 120, 40), at(4, 240, 160)])),
      /^waiting: The lag is 80/,
    );
    assert.equal(
      runCheck(lesson, 3, createHistory([at(0, 120, 40), at(4, 240, 235)])),
      'completed: The consumer caught up in 4 s.',
    );
  });

  it('distinguishes a killed consumer from a stopped or idle one', () => {
    const lesson = sharingLesson(englishLocalizer);
    const killedConsumer = (name: string) => [{ name, isKilled: true, read: [] }];
    assert.match(
      runCheck(lesson, 4, createHistory([{ members: fiveMembers }, { members: { a: [0], b: [1] } }])),
      /^offTrack: A consumer was stopped/,
    );
    assert.match(
      runCheck(
        lesson,
        4,
        createHistory([{ members: fiveMembers }, { members: fiveMembers, consumers: killedConsumer('d') }]),
      ),
      /^offTrack: d was idle/,
    );
    const silent = { seconds: 1, members: fiveMembers, consumers: killedConsumer('a') };
    assert.equal(
      runCheck(lesson, 4, createHistory([{ members: fiveMembers }, silent])),
      'waiting: a sends no heartbeats.',
    );
    const after = { seconds: 12, members: { b: [1], c: [2], d: [0], e: [] } };
    assert.equal(
      runCheck(lesson, 4, createHistory([{ members: fiveMembers }, silent, after])),
      'completed: d got partition 0 after 11 s. The group assigned all partitions again.',
    );
  });

  it('accepts the kill of an owner after the kill of an idle consumer', () => {
    const killedConsumers = (...names: string[]) => names.map((name) => ({ name, isKilled: true, read: [] }));
    const history = createHistory([
      { members: fiveMembers },
      { seconds: 1, members: fiveMembers, consumers: killedConsumers('d') },
      { seconds: 3, members: fiveMembers, consumers: killedConsumers('d', 'a') },
      { seconds: 13, members: { b: [1], c: [2], e: [0] } },
    ]);
    assert.match(
      runCheck(sharingLesson(englishLocalizer), 4, history),
      /^completed: e got partition 0 after 10 s/,
    );
  });

  it('reports the resumed offset of the partition that the previous result named', () => {
    const stopped = { committed: [7, 8, 9], members: {} };
    const check = (...ranges: ReturnType<typeof read>[]) => {
      const consumers = [{ name: 'a', isKilled: false, read: ranges }];
      return runCheck(resumingLesson(englishLocalizer), 2, createHistory([stopped, { consumers }]));
    };
    assert.match(check(read(2, 9, 12)), /^waiting/);
    assert.match(check(read(2, 9, 12), read(0, 7, 8)), /^completed: It continued at offset 7 of partition 0/);
  });

  it('counts duplicates from the offset at which the next consumer resumed', () => {
    const lesson = resumingLesson(englishLocalizer);
    const first = { name: 'a', isKilled: true, read: [read(0, 10, 24)] };
    const next = (...ranges: ReturnType<typeof read>[]) => ({ name: 'b', isKilled: false, read: ranges });
    const earlierKill = { consumers: [first, next(read(0, 20, 21))] };
    assert.equal(runCheck(lesson, 3, createHistory([earlierKill, earlierKill])), 'waiting: ');
    assert.match(
      runCheck(lesson, 3, createHistory([{}, { consumers: [first] }])),
      /No other practice consumer/,
    );
    assert.match(
      runCheck(lesson, 3, createHistory([{}, { consumers: [first, next(read(0, 20, 21))] }])),
      /^completed: Messages that were read twice: 4\./,
    );
    assert.match(
      runCheck(lesson, 3, createHistory([{}, { consumers: [first, next(read(0, 24, 30))] }])),
      /^completed: This time no message/,
    );
  });

  it('distinguishes the wrong broker from the right one, and a stop from a kill', () => {
    const down = (state: 'killed' | 'stopped', nodeId: number) =>
      ([1, 2, 3] as const).map((id) => (id === nodeId ? state : 'running'));
    const lesson = leaderLesson(englishLocalizer);
    assert.equal(
      runCheck(lesson, 1, createHistory([{}, { nodes: down('killed', 2) }], [killed(2, 5)])),
      'offTrack: Broker 2 is down, not broker 1.',
    );
    assert.match(
      runCheck(lesson, 1, createHistory([{}, { nodes: down('stopped', 1) }])),
      /^offTrack: Broker 1 was stopped/,
    );
    const moved = {
      type: 'leader',
      at: 905,
      leader: 3,
      before: 1,
      why: 'heartbeatTimeout',
      partitions: [`${learnTopic}-0`],
    } as const;
    assert.equal(
      runCheck(lesson, 1, createHistory([{}, { nodes: down('killed', 1) }], [killed(1, 5), moved])),
      'completed: Broker 3 became the leader after 900 ms. Only the leader serves clients, while followers copy its messages.',
    );
    assert.match(
      runCheck(
        coordinatorLesson(englishLocalizer),
        2,
        createHistory([{ members: fiveMembers }, { nodes: down('killed', 3) }]),
      ),
      /^offTrack/,
    );
  });

  it('skips the new leaders of other partitions', () => {
    const move = { type: 'leader', at: 905, before: 1, why: 'heartbeatTimeout' } as const;
    const history = createHistory(
      [{}, { nodes: firstKilled }],
      [
        killed(1, 5),
        { ...move, leader: 2, partitions: ['payments-0', `${learnTopic}-1`] },
        { ...move, leader: 3, partitions: [`${learnTopic}-0`] },
      ],
    );
    assert.match(
      runCheck(leaderLesson(englishLocalizer), 1, history),
      /^completed: Broker 3 became the leader/,
    );
  });

  it('reports a rebalance only after the group has been read again', () => {
    const reason = { type: 'memberLeft', memberIds: ['c'], clientReason: null } as const;
    const event = { type: 'rebalance', at: 2_000, groupId: learnGroup, generation: 1, reason } as const;
    const left = { type: 'group', at: event.at, event } as const;
    const check = (now: SnapshotOptions) =>
      runCheck(coordinatorLesson(englishLocalizer), 1, createHistory([{}, now], [left]));
    assert.equal(check({ seconds: 1, members: { a: [0], b: [1], c: [2] } }), 'waiting: ');
    assert.match(check({ seconds: 3, members: { a: [0, 1], b: [2] } }), /^completed: .* broker 1 started/);
  });

  it('accepts a new coordinator with the same or later offsets', () => {
    const before = { members: fiveMembers, ends: [9, 9, 9], committed: [5, 5, 5] };
    const check = (...committed: number[]) => {
      const now = { ...before, seconds: 2, nodes: firstKilled, coordinator: 2, committed };
      return runCheck(coordinatorLesson(englishLocalizer), 2, createHistory([before, now], [killed(1, 5)]));
    };
    assert.match(check(5, 4, 5), /^waiting/);
    assert.match(check(5, 8, 5), /^completed: Broker 2 took over/);
  });

  it('skips an election that preceded the kill of the controller', () => {
    const history = createHistory(
      [{ controller: 2 }, { seconds: 1 }, { seconds: 3, nodes: firstKilled }],
      [
        { type: 'controller', at: 500, nodeId: 1, before: 2 },
        killed(1, 2_000),
        { type: 'controller', at: 2_700, nodeId: 3, before: 1 },
      ],
    );
    assert.match(
      runCheck(controllerLesson(englishLocalizer), 1, history),
      /Broker 3 was elected after 700 ms/,
    );
  });

  it('does not name the controller from metadata that was read without a majority', () => {
    const history = createHistory([{}, { seconds: 4, withoutMajority: true }]);
    assert.equal(
      runCheck(controllerLesson(englishLocalizer), 3, history),
      'waiting: No controller is elected yet.',
    );
  });

  it('waits until no controller can be elected', () => {
    const lesson = controllerLesson(englishLocalizer);
    const nodes = ['killed', 'running', 'killed'] as const;
    assert.match(
      runCheck(lesson, 2, createHistory([{ nodes: ['killed', 'running', 'running'] }])),
      /still a majority/,
    );
    assert.equal(
      runCheck(lesson, 2, createHistory([{}, { seconds: 1, nodes }, { seconds: 2, nodes }])),
      'waiting: ',
    );
    assert.equal(
      runCheck(lesson, 2, createHistory([{}, { seconds: 1, nodes }, { seconds: 5, nodes }])),
      'completed: No controller was elected, because 1 of 3 is not a majority.',
    );
  });

  it('never tells the user to delete a topic that the lesson has not created', () => {
    const lesson = namesLesson(englishLocalizer, lenientRules);
    const start = createHistory([{ otherTopics: ['payments'] }]);
    assert.equal(lesson.steps[0]?.task(start), 'Create a topic with the name payments2.');
    const readLastTask = (...ownTopics: readonly string[]) => {
      const later = createHistory([{ otherTopics: ['payments', 'payments2'], ownTopics }]);
      return lesson.steps[2]?.task({ ...later, start: start.now }) ?? '';
    };
    assert.equal(readLastTask('payments2'), 'Delete the topic payments2.');
    assert.match(readLastTask(), /^Keep the topic payments2/);
  });
});
