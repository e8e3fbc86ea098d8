/** Lesson 2: the key determines the partition, and messages are ordered only within a partition. */

import type { Localizer } from '../../../base/localizer.ts';
import { partitionForKey } from '../../../client/produce/send/partitioner.ts';
import {
  type Lesson,
  type LessonSnapshot,
  type LessonStep,
  lessonViews,
  type StepStatus,
} from '../lesson.ts';
import { orderEvents, ordersWithKeys } from '../orders.ts';
import { topicPartitions, writtenSince } from '../snapshotQueries.ts';

const firstKey = 'order-17';
const messageCount = 3;

export function keysLesson(l10n: Localizer): Lesson {
  return {
    id: 'keys',
    title: l10n.t('Same key, same order'),
    minutes: 2,
    view: lessonViews.messages,
    usesTopic: true,
    readsMessages: true,
    steps: [sameKey(l10n), otherKey(l10n), ownKey(l10n)],
    why: {
      question: l10n.t('Why is there no order across partitions?'),
      answer: l10n.t('Each partition has its own leader and its own consumer, and none waits for another.'),
      action: {
        label: l10n.t('Show messages'),
        run: (tools) => tools.show(lessonViews.messages),
      },
    },
  };
}

function sameKey(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Publish 3 messages with the key {0}.', firstKey),
    action: () => ({
      label: l10n.t('Publish 3 messages'),
      run: (tools) => tools.publish(orderEvents(firstKey, messageCount)),
    }),
    check: (history): StepStatus => {
      const withKey = writtenSince(history.before, history.now).filter(({ key }) => key === firstKey);
      // An earlier message to another partition must not block the step.
      const written = withKey.slice(-messageCount);
      const [first] = written;
      if (first === undefined || written.length < messageCount) {
        const missing = l10n.t('Messages with this key: {0} of {1}.', written.length, messageCount);
        return { kind: 'waiting', missing };
      }
      if (written.some(({ partition }) => partition !== first.partition)) {
        const missing = l10n.t('The last 3 messages with this key are in different partitions.');
        return { kind: 'waiting', missing };
      }
      const offsets = written.map(({ offset }) => offset).join(', ');
      const text = l10n.t(
        'All of them are in partition {0}, in this order: offsets {1}. The first message has these parts:',
        first.partition,
        offsets,
      );
      const parts = [
        { label: l10n.t('Key'), text: String(first.key) },
        { label: l10n.t('Value'), text: first.value ?? l10n.t('tombstone') },
        { label: l10n.t('Headers'), text: first.headers || l10n.t('none') },
      ];
      return { kind: 'completed', text, parts };
    },
  };
}

function otherKey(l10n: Localizer): LessonStep {
  return {
    task: ({ before }) => l10n.t('Publish a message with the key {0}.', keyForOtherPartition(before)),
    action: ({ before }) => ({
      label: l10n.t('Publish 1 message'),
      run: (tools) => tools.publish(ordersWithKeys([keyForOtherPartition(before)])),
    }),
    check: ({ before, now }): StepStatus => {
      const partitionCount = topicPartitions(now).length;
      if (partitionCount < 2) {
        return { kind: 'waiting', missing: l10n.t('The topic has too few partitions: {0}.', partitionCount) };
      }
      const firstKeyPartition = partitionForKey(Buffer.from(firstKey), partitionCount);
      const written = writtenSince(before, now);
      const message = written.find(
        ({ key, partition }) => key !== firstKey && partition !== firstKeyPartition,
      );
      if (message !== undefined) {
        const text = l10n.t(
          'It is in partition {0}. Kafka keeps no order between partitions.',
          message.partition,
        );
        return { kind: 'completed', text };
      }
      const last = written.at(-1);
      if (last === undefined) return { kind: 'waiting', missing: l10n.t('No message from you has arrived.') };
      if (last.partition !== firstKeyPartition)
        return { kind: 'waiting', missing: l10n.t('It has the key {0}, too. Use another key.', firstKey) };
      return {
        kind: 'waiting',
        missing: l10n.t('It is in partition {0}, too. Use another key.', firstKeyPartition),
      };
    },
  };
}

function ownKey(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Now use a key of your own: your name, for example.'),
    action: () => ({
      label: l10n.t('Open Publish'),
      run: (tools) => tools.show(lessonViews.publish),
    }),
    check: ({ before, now }): StepStatus => {
      const written = writtenSince(before, now);
      const message = written.find(({ key }) => key !== null && key !== '' && !/^order-\d+$/.test(key));
      if (message !== undefined) {
        const key = String(message.key);
        const partitionCount = topicPartitions(now).length;
        const text = l10n.t(
          'With {0} partitions, the key {1} always belongs to partition {2}.',
          partitionCount,
          key,
          // The user may have selected another partition for this message.
          partitionForKey(Buffer.from(key), partitionCount),
        );
        return { kind: 'completed', text };
      }
      const last = written.at(-1);
      if (last === undefined) return { kind: 'waiting', missing: l10n.t('No message from you has arrived.') };
      const missing = last.key
        ? l10n.t('The lessons use keys such as {0}. Enter a different kind of key.', last.key)
        : l10n.t('The message has no key. Enter one.');
      return { kind: 'waiting', missing };
    },
  };
}

/** Returns the first order key that maps to a different partition than `firstKey`. */
function keyForOtherPartition(snapshot: LessonSnapshot): string {
  const partitionCount = topicPartitions(snapshot).length;
  const partitionOf = (key: string): number => partitionForKey(Buffer.from(key), partitionCount);
  for (let number = 18; number < 100; number++) {
    const key = `order-${number}`;
    if (partitionCount < 2 || partitionOf(key) !== partitionOf(firstKey)) return key;
  }
  return firstKey;
}
