/** Lesson 2: a key decides the partition, and only inside a partition there is an order. */

import type { Localizer } from '../../base/localizer.ts';
import { partitionForKey } from '../../client/produce/partitioner.ts';
import { partitionsOf } from '../facts.ts';
import {
  type Check,
  type Facts,
  type Lesson,
  learnTopic,
  type Step,
  type WrittenMessage,
} from '../lesson.ts';
import { eventsOf, ordersWithKeys } from '../orders.ts';

const firstKey = 'order-17';
const count = 3;

export function keys(l10n: Localizer): Lesson {
  return {
    id: 'keys',
    title: l10n.t('Same key, same order'),
    minutes: 2,
    usesTopic: true,
    readsMessages: true,
    steps: [sameKey(l10n), otherKey(l10n), ownKey(l10n)],
    why: {
      question: l10n.t('Why is there no order across partitions?'),
      answer: l10n.t('Each partition has its own leader and its own consumer, and none waits for another.'),
      act: {
        label: l10n.t('Show messages'),
        run: (tools) => tools.show({ view: 'messages', topic: learnTopic }),
      },
    },
  };
}

function sameKey(l10n: Localizer): Step {
  return {
    task: () => l10n.t('Publish 3 messages with the key {0}.', firstKey),
    act: () => ({
      label: l10n.t('Publish 3 messages'),
      run: (tools) => tools.publish(eventsOf(firstKey, count)),
    }),
    check: (run): Check => {
      const written = writtenSince(run.before, run.now).filter(({ key }) => key === firstKey);
      const [first] = written;
      if (first === undefined || written.length < count) {
        const missing = l10n.t('Messages with this key: {0} of {1}.', written.length, count);
        return { kind: 'waiting', missing };
      }
      if (written.some(({ partition }) => partition !== first.partition)) {
        const missing = l10n.t(
          'They are in different partitions: somebody has chosen the partition by hand.',
        );
        return { kind: 'waiting', missing };
      }
      const offsets = written.map(({ offset }) => offset).join(', ');
      const text = l10n.t(
        'All of them are in partition {0}, in this order: offsets {1}.',
        first.partition,
        offsets,
      );
      return { kind: 'completed', text };
    },
  };
}

function otherKey(l10n: Localizer): Step {
  return {
    task: ({ before }) => l10n.t('Publish a message with the key {0}.', keyElsewhere(before)),
    act: ({ before }) => ({
      label: l10n.t('Publish 1 message'),
      run: (tools) => tools.publish(ordersWithKeys([keyElsewhere(before)])),
    }),
    check: ({ before, now }): Check => {
      const home = partitionForKey(Buffer.from(firstKey), partitionsOf(now).length);
      const written = writtenSince(before, now);
      const found = written.find(({ partition }) => partition !== home);
      if (found !== undefined) {
        const text = l10n.t(
          'It is in partition {0}. Kafka keeps no order between partitions.',
          found.partition,
        );
        return { kind: 'completed', text };
      }
      const last = written.at(-1);
      if (last === undefined) return { kind: 'waiting', missing: l10n.t('No message arrived.') };
      return { kind: 'waiting', missing: l10n.t('It is in partition {0}, too. Use another key.', home) };
    },
  };
}

function ownKey(l10n: Localizer): Step {
  return {
    task: () => l10n.t('Now use a key of your own: your name, for example.'),
    act: () => ({
      label: l10n.t('Open Publish'),
      run: (tools) => tools.show({ view: 'publish', topic: learnTopic }),
    }),
    check: ({ before, now }): Check => {
      const written = writtenSince(before, now);
      const found = written.find(({ key }) => key !== null && key !== '' && !/^order-\d+$/.test(key));
      if (found !== undefined) {
        const { key, partition } = found;
        const all = partitionsOf(now).length;
        const text = l10n.t(
          'With {0} partitions, the key {1} always belongs to partition {2}.',
          all,
          String(key),
          partition,
        );
        return { kind: 'completed', text };
      }
      const missing = written.some(({ key }) => key === null || key === '')
        ? l10n.t('The message has no key. Enter one.')
        : l10n.t('No message with a new key arrived.');
      return { kind: 'waiting', missing };
    },
  };
}

function writtenSince(before: Facts, now: Facts): readonly WrittenMessage[] {
  return now.written.slice(before.written.length);
}

/** The first order that belongs to another partition than `firstKey`. */
function keyElsewhere(facts: Facts): string {
  const all = partitionsOf(facts).length;
  const partitionOf = (key: string): number => partitionForKey(Buffer.from(key), all);
  for (let number = 18; number < 100; number++) {
    const key = `order-${number}`;
    if (all < 2 || partitionOf(key) !== partitionOf(firstKey)) return key;
  }
  return firstKey;
}
