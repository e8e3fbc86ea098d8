/** Tests the invariants of the flow graph with random code and traffic. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { createGroup, createInput, createPublisher } from './flowSamples.ts';

const topicNames = [
  'a',
  'b',
  'a-retry-0',
  'a-dlt',
  'a-retry-0-dlt',
  'b.reply',
  'g-x-repartition',
  'g-x-repartition-dlt',
  '__x',
];
const groupIds = ['g', 'g-retry-0', 'g-dlt', 'h-server', 'shop', 'eddy-example'];
const clientIds = ['producer-1', '', 'web', 'web-1', 'shop-producer-1', 'eddy', 'g-StreamThread-1-producer'];
const someTopics = fc.subarray(topicNames, { maxLength: 3 });
const clientId = fc.constantFrom(...clientIds);
const service = fc.record({
  reads: fc.subarray(['', ...topicNames], { maxLength: 2 }),
  writes: someTopics,
  unknown: fc.subarray(topicNames, { maxLength: 1 }),
  groupIds: fc.subarray(['g', 'h']),
  clientIds: fc.subarray(['web']),
});
const group = fc
  .tuple(
    fc.constantFrom(...groupIds),
    someTopics,
    clientId,
    fc.constantFrom('reading', 'stopped', 'retrying'),
  )
  .map(([id, topics, client, status]) => createGroup(id, topics, { clientId: client, status }));
const publisher = fc
  .tuple(clientId, fc.constantFrom(undefined, ...topicNames), fc.boolean())
  .map((values) => createPublisher(...values));
const cluster = fc.record({
  topics: fc.subarray(topicNames).map((names) => Object.fromEntries(names.map((name) => [name, 1]))),
  groups: fc.uniqueArray(group, { selector: ({ groupId }) => groupId }),
  publishers: fc.uniqueArray(publisher, { selector: (item) => `${item.clientId} ${item.topic}` }),
});
const inputs = fc
  .tuple(fc.dictionary(fc.constantFrom('shop', 'mail', 'stock'), service), cluster)
  .map((values) => createInput(...values));

describe('the flow graph of any input', () => {
  it('has a reading for every group, and refers only to its own nodes', async () => {
    await fc.assert(
      fc.property(inputs, (input) => {
        const { nodes, edges, readings } = buildFlowGraph(input);
        const types = new Map(nodes.map(({ id, type }) => [id, type]));
        assert.equal(types.size, nodes.length);
        for (const edge of edges)
          assert.deepEqual([types.get(edge.service), types.get(edge.topic)], ['service', 'topic']);
        for (const reading of readings) assert.equal(types.get(reading.service), 'service');
        const listed = readings.flatMap(({ groupId, foldedGroups = [] }) => [groupId, ...foldedGroups]);
        assert.deepEqual(new Set(listed), new Set(input.cluster?.groups.map(({ groupId }) => groupId)));
      }),
    );
  });

  it('shows every topic of the cluster once, except internal topics', async () => {
    await fc.assert(
      fc.property(inputs, (input) => {
        const { nodes } = buildFlowGraph(input);
        const shown = [
          ...nodes.filter(({ type }) => type === 'topic'),
          ...nodes.flatMap(({ foldedTopics }) => foldedTopics),
        ];
        for (const { name } of input.cluster?.topics ?? [])
          assert.equal(shown.filter((topic) => topic.name === name).length, name === '__x' ? 0 : 1, name);
      }),
    );
  });

  it('does not depend on the order of the input', async () => {
    await fc.assert(
      fc.property(inputs, (input) => {
        const reversed = {
          ...input,
          locations: input.locations.toReversed(),
          serviceIds: input.serviceIds.toReversed(),
          cluster: input.cluster && {
            topics: input.cluster.topics.toReversed(),
            groups: input.cluster.groups.toReversed(),
            publishers: input.cluster.publishers?.toReversed(),
            findings: input.cluster.findings,
          },
        };
        assert.deepEqual(buildFlowGraph(reversed), buildFlowGraph(input));
      }),
    );
  });
});
