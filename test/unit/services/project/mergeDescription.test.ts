/** Merging a running cluster's description into an existing cluster file. */
import assert from 'node:assert/strict';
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
    const { content } = mergeDescription({ ...settings, topics: { old: {} } }, description);
    assert.deepEqual(content, {
      ...settings,
      topics: { orders: { partitions: 6, replicationFactor: 1 }, old: {} },
      schemas: { a, ab },
    });
  });

  it('restarts with the topics of the cluster and the schemas of the file, but with no pending setting', () => {
    const applied = { brokers: 1, topics: { old: {} }, schemas: { old: 'deleted.avsc' } };
    const saved = { ...description.content, port: 9500, topics: { orders: { partitions: 9 } } };
    assert.deepEqual(addSaved(applied, description.content, saved), { ...description.content, brokers: 1 });
    assert.deepEqual(addSaved({}, { topics: {} }, saved), { topics: {} });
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
