/** Lesson 1: a topic consists of several logs, each with its own offsets. */

import { sum } from '../../../base/collections/sum.ts';
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonAction,
  type LessonStep,
  learnTopic,
  lessonViews,
  type StepHistory,
  type StepStatus,
} from '../lesson.ts';
import { ordersWithKeys } from '../orders.ts';
import { newMessageCounts, topicPartitions } from '../snapshotQueries.ts';

const requiredPartitions = 3;
const messageCount = 12;

export function partitionsLesson(l10n: Localizer): Lesson {
  return {
    id: 'partitions',
    title: l10n.t('Partitions and offsets'),
    minutes: 2,
    view: lessonViews.picture,
    steps: [createTopic(l10n), publishOrders(l10n), showMessages(l10n)],
    why: {
      question: l10n.t('Why does a topic have several partitions?'),
      answer: l10n.t('Several consumers can read them at the same time.'),
      action: showTopic(l10n),
    },
  };
}

function createTopic(l10n: Localizer): LessonStep {
  const createAction: LessonAction = { label: l10n.t('Create topic'), run: (tools) => tools.createTopic() };
  return {
    task: () =>
      l10n.t(
        'Create the topic {0} with 3 partitions. A partition is an ordered list that holds a part of the messages.',
        learnTopic,
      ),
    action: () => createAction,
    check: ({ now }) => {
      const existing = topicPartitions(now);
      if (existing.length === 0) return { kind: 'waiting', missing: l10n.t('The topic does not exist yet.') };
      if (existing.length < requiredPartitions) {
        const text = l10n.t('The topic has too few partitions: {0}.', existing.length);
        return {
          kind: 'offTrack',
          text,
          undo: { ...createAction, label: l10n.t('Delete and create again') },
        };
      }
      const leaders = new Set(existing.map(({ leader }) => leader));
      if (leaders.has(-1)) {
        return { kind: 'waiting', missing: l10n.t('Not every partition has a leader yet.') };
      }
      const text = l10n.t('Each of its {0} partitions has one broker as its leader.', existing.length);
      return { kind: 'completed', text, createdTopic: learnTopic };
    },
  };
}

function publishOrders(l10n: Localizer): LessonStep {
  const keys = Array.from({ length: messageCount }, (_, index) => `order-${index + 1}`);
  return {
    task: () => l10n.t('Publish 12 messages, each with its own key.'),
    action: () => ({
      label: l10n.t('Publish 12 messages'),
      run: (tools) => tools.publish(ordersWithKeys(keys)),
    }),
    check: (history): StepStatus => {
      const arrived = newMessageCounts(history);
      const total = sum(arrived.map((entry) => entry.count));
      if (total < messageCount) {
        return {
          kind: 'waiting',
          missing: l10n.t('Messages that arrived: {0} of {1}.', total, messageCount),
        };
      }
      if (arrived.length === 1) {
        return { kind: 'waiting', missing: l10n.t('All messages are in one partition. Use different keys.') };
      }
      const parts = arrived.map((entry) => l10n.t('{0} in partition {1}', entry.count, entry.partition));
      return {
        kind: 'completed',
        text: l10n.t(
          'New messages: {0}. Kafka appends each message to the log of its partition.',
          parts.join(', '),
        ),
      };
    },
  };
}

function showMessages(l10n: Localizer): LessonStep {
  return {
    task: () =>
      l10n.t('Open the messages of the topic. Each has an offset, which is its position in its partition.'),
    action: () => showTopic(l10n),
    check: ({ now }: StepHistory) =>
      now.shown.view === 'messages' && now.shown.topic === learnTopic
        ? { kind: 'completed', text: l10n.t('Each partition has its own offsets, starting at 0.') }
        : { kind: 'waiting', missing: l10n.t('The Messages view does not show this topic.') },
  };
}

function showTopic(l10n: Localizer): LessonAction {
  return {
    label: l10n.t('Show messages'),
    run: (tools) => tools.show(lessonViews.messages),
  };
}
