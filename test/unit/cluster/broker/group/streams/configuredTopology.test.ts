/**
 * Tests how the internal topics and partition counts of a Kafka Streams topology are derived and validated.
 */
import assert from 'node:assert/strict';
import { configureTopology } from '../../../../../../src/cluster/broker/group/streams/configuredTopology.ts';
import type { Topology } from '../../../../../../src/cluster/broker/group/streams/records.ts';
import { errorCodes } from '../../../../../../src/formats/protocol/errors.ts';
import { FakeTopics, internal, subtopology } from '../streamsHarness.ts';

type Subtopologies = Topology['subtopologies'];

function configure(topics: Readonly<Record<string, number>>, ...subtopologies: Subtopologies) {
  const {
    missingTopics,
    problem,
    subtopologies: configured,
  } = configureTopology({ epoch: 0, subtopologies }, new FakeTopics(topics).directory);
  return {
    missing: Object.fromEntries(missingTopics.map(({ name, partitions }) => [name, partitions])),
    tasks: Array.from(configured?.values() ?? [], ({ tasks }) => tasks),
    message: problem?.message,
  };
}

/** Creates a subtopology that reads `from` and writes to the repartition topic `into`. */
const repartitioning = (id: string, from: string, into: string) =>
  subtopology(id, { repartitionSourceTopics: [internal(from)], repartitionSinkTopics: [into] });

describe('configureTopology', () => {
  it('propagates the partition count through a chain of subtopologies', () => {
    const last = subtopology('3', {
      repartitionSourceTopics: [internal('c')],
      stateChangelogTopics: [internal('log')],
    });
    const first = subtopology('0', { sourceTopics: ['in', 'more'], repartitionSinkTopics: ['a'] });
    const { missing, tasks } = configure(
      { in: 2, more: 5 },
      last,
      repartitioning('2', 'b', 'c'),
      repartitioning('1', 'a', 'b'),
      first,
    );
    assert.deepEqual(missing, { a: 5, b: 5, c: 5, log: 5 });
    assert.deepEqual(tasks, [5, 5, 5, 5]);
  });

  it('keeps a partition count that the application specifies', () => {
    const first = subtopology('0', { sourceTopics: ['in'], repartitionSinkTopics: ['a'] });
    const second = subtopology('1', { repartitionSourceTopics: [internal('a', 7)] });
    assert.deepEqual(configure({ in: 2 }, first, second), {
      missing: { a: 7 },
      tasks: [2, 7],
      message: 'Internal topics are missing: a',
    });
  });

  it('gives a repartition topic the partition count of its copartitioned topic', () => {
    const first = subtopology('0', { sourceTopics: ['in'], repartitionSinkTopics: ['a'] });
    const join = (partitions: number) =>
      subtopology('1', {
        sourceTopics: ['table'],
        repartitionSourceTopics: [internal('a', partitions)],
        copartitionGroups: [{ sourceTopics: [0], sourceTopicRegex: [], repartitionSourceTopics: [0] }],
      });
    assert.deepEqual(configure({ in: 2, table: 6 }, first, join(0)).missing, { a: 6 });
    assert.equal(
      configure({ in: 2, table: 6 }, first, join(4)).message,
      "Number of partitions [4] of repartition topic [a] doesn't match number of partitions [6] of the source topic.",
    );
  });

  it('reports missing topics and wrong partition counts', () => {
    const reading = subtopology('0', {
      sourceTopics: ['d', 'c', 'b', 'a'],
      stateChangelogTopics: [internal('log')],
    });
    assert.equal(
      configure({}, reading).message,
      'Source topics a, b, c and 1 additional topics are missing.',
    );
    const { message } = configure({ a: 1, b: 1, c: 1, d: 2, log: 1 }, reading);
    assert.equal(message, 'Existing topic log has different number of partitions: expected 2, found 1');
  });

  const invalidTopologies: readonly (readonly [string, Subtopologies])[] = [
    ['has a cycle', [repartitioning('0', 'a', 'b'), repartitioning('1', 'b', 'a')]],
    [
      'reads a repartition topic that is never written',
      [subtopology('0', { repartitionSourceTopics: [internal('a')] })],
    ],
    ['has no source topic', [subtopology('0', { stateChangelogTopics: [internal('log')] })]],
    [
      'joins topics that it does not read',
      [
        subtopology('0', {
          sourceTopics: ['in'],
          copartitionGroups: [{ sourceTopics: [1], sourceTopicRegex: [], repartitionSourceTopics: [] }],
        }),
      ],
    ],
  ];
  for (const [what, subtopologies] of invalidTopologies) {
    it(`rejects a topology that ${what}`, () => {
      assert.throws(() => configure({ in: 1 }, ...subtopologies), {
        name: 'ApiError',
        code: errorCodes.STREAMS_INVALID_TOPOLOGY,
      });
    });
  }
});
