/** Tests the check before publishing, with a real cluster and registry. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { describeMissingDeclaration } from '../../../../src/services/project/topicDeclaration.ts';
import { cleanUp, start } from './projectClusters.ts';

describe('describeMissingDeclaration', () => {
  afterEach(cleanUp);

  it('names the declared topic and then its subject, until the cluster has them', async () => {
    const cluster = await start();
    const content = { topics: { orders: {} }, schemas: { 'orders-value': 'order.avsc' } };
    const check = (topic: string) => describeMissingDeclaration(content, topic, cluster, englishLocalizer);
    assert.equal(await check('undeclared'), undefined);
    assert.match(String(await check('orders')), /declares the topic orders,/);
    await cluster.service.createTopic({ name: 'orders', partitions: 1, replicationFactor: 1 });
    assert.match(String(await check('orders')), /declares the subject orders-value,/);
    await cluster.registry.register('orders-value', { kind: 'AVRO', text: '"int"', references: [] });
    assert.equal(await check('orders'), undefined);
  });
});
