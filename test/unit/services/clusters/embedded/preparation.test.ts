/** Tests which parts of the cluster file a started cluster gets, and what is stored for the next start. */
import assert from 'node:assert/strict';
import { planPreparation } from '../../../../../src/services/clusters/embedded/preparation.ts';
import { planStart } from '../../../../../src/services/clusters/embedded/startPlan.ts';
import { createStartSources } from './createStartSources.ts';

const content = { topics: { orders: {} }, seed: ['seed.kafka'] };
const file = { path: '/shop/.eddy/cluster.json', root: '/shop', content };
const previous = { topics: { orders: { configs: { 'retention.ms': -1 } } } };
const inMemory = planStart(createStartSources(content)).options;
const onDisk = planStart(createStartSources(content, { persistence: 'workspace' })).options;
const stored = { applied: { content: previous }, topics: inMemory.topics };

describe('planPreparation', () => {
  it('gives a new cluster the whole file', () => {
    assert.deepEqual(planPreparation(file, inMemory, undefined), {
      file,
      fileToStore: file,
      previous: undefined,
      options: inMemory,
    });
  });

  it('does not seed a stored cluster again, but stores the names of its seed files', () => {
    const plan = planPreparation(file, inMemory, stored);
    assert.deepEqual(plan.file.content.seed, []);
    assert.deepEqual(plan.fileToStore.content.seed, content.seed);
    assert.equal(plan.previous, previous);
  });

  it('stores the previous topics of a cluster on disk, so that a removed config stays pending', () => {
    const plan = planPreparation(file, onDisk, stored);
    assert.deepEqual(plan.fileToStore.content, { ...content, topics: previous.topics });
  });

  it('remembers the applied topics while the file has none', () => {
    const topics = { orders: { configs: { 'retention.ms': 1 } } };
    const stored = { applied: { content: { topics } }, topics: [] };
    const { fileToStore } = planPreparation({ ...file, content: { brokers: 3 } }, inMemory, stored);
    assert.deepEqual(fileToStore.content.topics, topics);
  });

  it('keeps the registry of a file with only disabledRules after a start with data', () => {
    const rules = { disabledRules: ['skipped-messages'] };
    const applied = { content: rules };
    const { fileToStore } = planPreparation({ ...file, content: rules }, inMemory, { applied, topics: [] });
    assert.equal(planStart(createStartSources(fileToStore.content)).options.schemaRegistryPort, 8081);
  });
});
