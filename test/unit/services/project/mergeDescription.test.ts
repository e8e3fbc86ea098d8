/** Merging a running cluster's description into an existing cluster file. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { ClusterFileTopic } from '../../../../src/services/project/clusterFile.ts';
import { addSaved, mergeDescription } from '../../../../src/services/project/mergeDescription.ts';

describe('merging a description into a cluster file', () => {
  const [a, ab] = ['.eddy/schemas/a/a.avsc', '.eddy/schemas/ab/ab.avsc'];
  const description = {
    content: {
      brokers: 3,
      topics: { orders: { partitions: 6, replicationFactor: 3 } },
      schemaRegistry: true,
      schemas: { a, ab },
    },
    files: new Map([a, ab].map((path) => [path, '"string"'])),
    notes: [],
  };

  it('keeps the settings and topics of the file, and fits the replicas to its brokers', () => {
    const settings = {
      brokers: 1,
      containers: { host: 'kafka', port: 29092 },
      schemaRegistry: { port: 8085 },
    };
    const { content } = mergeDescription({ ...settings, topics: { orders: {}, old: {} } }, description);
    assert.deepEqual(content, {
      ...settings,
      topics: { orders: { partitions: 6, replicationFactor: 1 }, old: {} },
      schemas: { a, ab },
    });
  });

  it('counts what a save has found in the cluster as applied, but no pending edit', () => {
    const applied = { brokers: 1, topics: { old: {} }, schemas: { ab: 'old.avsc' } };
    const content = { ...description.content, port: 9500, topics: { orders: { partitions: 9 } } };
    const saved = { ...description, content, notes: [{ subject: 'ab', text: () => 'differs' }] };
    assert.deepEqual(addSaved(applied, description.content, saved), {
      brokers: 1,
      schemaRegistry: true,
      topics: { old: {}, ...description.content.topics },
      schemas: { a, ab: 'old.avsc' },
    });
  });

  function mergeOrders(file: ClusterFileTopic, cluster: ClusterFileTopic, applied?: ClusterFileTopic) {
    const running = { brokers: 1, topics: { orders: { partitions: 3, replicationFactor: 1, ...cluster } } };
    const { content, notes } = mergeDescription(
      { topics: { orders: file } },
      { content: running, files: new Map(), notes: [] },
      applied && { topics: { orders: applied } },
    );
    const { partitions, configs } = content.topics?.orders ?? {};
    return [partitions, configs, ...notes.map(({ text }) => text(englishLocalizer))];
  }

  it('keeps the configs that only the file has, and adds those that only the cluster has', () => {
    assert.deepEqual(
      mergeOrders({ configs: { a: 1, ratio: 1 } }, { configs: { b: '2', ratio: '1.0' } }, {}),
      [3, { a: 1, ratio: 1, b: '2' }],
    );
  });

  it('keeps and reports the edits since the file was applied, including a removed config', () => {
    const applied = { partitions: 3, configs: { a: '1', b: '1' } };
    assert.deepEqual(mergeOrders({ partitions: 12, configs: { a: 2 } }, applied, applied), [
      12,
      { a: 2 },
      "Kept the file's pending partitions of topic orders. The cluster has 3.",
      "Kept the file's pending a of topic orders. The cluster has 1.",
      "Kept the file's pending b of topic orders. The cluster has 1.",
    ]);
  });

  it('takes the values that have changed only in the cluster', () => {
    const file = { partitions: 3, configs: { a: 1 } };
    assert.deepEqual(mergeOrders(file, { partitions: 6, configs: { a: '2' } }, file), [6, { a: '2' }]);
  });

  it('keeps what Apply would change, if it is unknown what was applied', () => {
    assert.deepEqual(mergeOrders({ partitions: 1 }, {}), [3, undefined]);
    const merged = mergeOrders({ partitions: 6, configs: { a: 1 } }, { configs: { a: '2' } });
    assert.deepEqual([merged.slice(0, 2), merged.length], [[6, { a: 1 }], 4]);
  });

  it('has enough brokers for the replicas that it keeps', () => {
    const single = { ...description, content: { brokers: 1 } };
    assert.equal(mergeDescription({ topics: { a: { replicationFactor: 3 } } }, single).content.brokers, 3);
  });

  it('turns on a registry that the file has turned off only to add schemas', () => {
    const empty = { content: { schemaRegistry: true }, files: new Map(), notes: [] };
    assert.equal(mergeDescription({ schemaRegistry: false }, empty).content.schemaRegistry, false);
    assert.equal(mergeDescription({ schemaRegistry: false }, description).content.schemaRegistry, true);
  });

  it('keeps the subjects that the description lacks', () => {
    const { content } = mergeDescription({ schemas: { old: 'old.avsc' } }, description);
    assert.deepEqual(content.schemas, { old: 'old.avsc', a, ab });
  });
});
