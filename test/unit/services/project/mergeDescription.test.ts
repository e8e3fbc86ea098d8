/** Merging a running cluster's description into an existing cluster file. */
import assert from 'node:assert/strict';
import { mergeDescription } from '../../../../src/services/project/mergeDescription.ts';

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
