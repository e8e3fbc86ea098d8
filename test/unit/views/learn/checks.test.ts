/**
 * Tests the feedback of lesson checks for wrong or incomplete actions. Other tests complete the lessons on a
 * live cluster.
 */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { learnTopic } from '../../../../src/views/learn/lesson.ts';
import { controllerLesson } from '../../../../src/views/learn/lessons/controller.ts';
import { coordinatorLesson } from '../../../../src/views/learn/lessons/coordinator.ts';
import { keysLesson } from '../../../../src/views/learn/lessons/keys.ts';
import { lagLesson } from '../../../../src/views/learn/lessons/lag.ts';
import { leaderLesson } from '../../../../src/views/learn/lessons/leader.ts';
import { namesLesson } from '../../../../src/views/learn/lessons/names.ts';
import { partitionsLesson } from '../../../../src/views/learn/lessons/partitions.ts';
import { resumingLesson } from '../../../../src/views/learn/lessons/resuming.ts';
import { sharingLesson } from '../../../../src/views/learn/lessons/sharing.ts';
import { createHistory, createSnapshot, runCheck } from './lessonFixtures.ts';

const killed = (nodeId: number, at: number) =>
  ({ type: 'nodeAction', at, request: { type: 'killNode', nodeId } }) as const;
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
      'completed: Its partition leaders are on 2 brokers.',
    );
    assert.match(runCheck(lesson, 1, createHistory([{ leaders: [3, 3, 3] }])), /on 1 broker\.$/);
    const arrived = (...ends: readonly number[]) => createHistory([{ ends: [5, 0, 0] }, { ends }]);
    assert.match(runCheck(lesson, 2, arrived(9, 0, 0)), /4 of 12/);
    assert.match(runCheck(lesson, 2, arrived(17, 0, 0)), /Use different keys/);
    assert.equal(
      runCheck(lesson, 2, arrived(10, 7, 0)),
      'completed: New messages: 5 in partition 0, 7 in partition 1.',
    );
  });

  it('does not count old messages as new if a leader was down when the step opened', () => {
    const start = createSnapshot({ ends: [4, 5, 6] });
    const check = (...ends: readonly number[]) =>
      runCheck(leaderLesson(englishLocalizer), 2, { ...createHistory([{ ends: [4, 5] }, { ends }]), start });
    assert.equal(check(4, 5, 6), 'waiting: No message arrived.');
    assert.match(check(4, 5, 7), /^completed: Yes/);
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

  it('measures lag over several seconds', () => {
    const lesson = lagLesson(englishLocalizer);
    const at = (seconds: number, end: number, committed: number) => ({
      seconds,
      ends: [end],
      committed: [committed],
      members: { a: [0] },
    });
    assert.equal(
      runCheck(lesson, 1, createHistory([at(0, 0, 0), at(2, 60, 0)])),
      'waiting: Messages arriving per second: 0.',
    );
    assert.equal(
      runCheck(lesson, 1, createHistory([at(0, 0, 0), at(4, 120, 0)])),
      'completed: 30 messages arrive per second.',
    );
    assert.equal(
      runCheck(lesson, 2, createHistory([at(0, 0, 0), at(4, 120, 40)])),
      'completed: The lag grows by 20 messages per second.',
    );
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

  it('counts duplicates from the offset at which the next consumer resumed', () => {
    const lesson = resumingLesson(englishLocalizer);
    const first = { name: 'a', isKilled: true, read: [read(0, 10, 24)] };
    const next = (...ranges: ReturnType<typeof read>[]) => ({ name: 'b', isKilled: false, read: ranges });
    assert.match(runCheck(lesson, 3, createHistory([{}, { consumers: [first] }])), /No other consumer/);
    assert.match(
      runCheck(lesson, 3, createHistory([{}, { consumers: [first, next()] }])),
      /waits up to 10 s for a/,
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
      'completed: Broker 3 is the new leader after 900 ms.',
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
      'completed: No controller can be elected: 1 of 3 is not a majority.',
    );
  });

  it('never tells the user to delete a topic that existed before the lesson', () => {
    const rules = { check: () => null, validateCreation: () => undefined };
    const lesson = namesLesson(englishLocalizer, rules);
    const start = createHistory([{ otherTopics: ['payments'] }]);
    assert.equal(lesson.steps[0]?.task(start), 'Create a topic with the name payments2.');
    const later = { ...createHistory([{ otherTopics: ['payments', 'payments2'] }]), start: start.now };
    assert.equal(lesson.steps[2]?.task(later), 'Delete the topic payments2.');
  });
});
