/** Tests the exports of the topic map as AsyncAPI and Mermaid. */
import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { formatAsyncApi } from '../../../../../src/analysis/workspace/model/asyncApiDocument.ts';
import { formatMermaidDiagram } from '../../../../../src/analysis/workspace/model/mermaidDiagram.ts';
import { type ServiceTopic, serviceTopics } from '../../../../../src/analysis/workspace/model/topicMap.ts';

const topics: readonly ServiceTopic[] = [
  { name: 'orders', writers: ['shop'], readers: ['billing', 'shop'], unknownDirection: [] },
  { name: 'parcels', writers: [], readers: [], unknownDirection: [] },
];

describe('formatAsyncApi', () => {
  it('writes a channel for each topic, and an operation for each producer and consumer', () => {
    const document = parse(formatAsyncApi('Shop', topics));
    assert.deepEqual(
      [document.asyncapi, document.info.title, document.info.version],
      ['3.0.0', 'Shop', '1.0.0'],
    );
    assert.deepEqual(
      Object.values(document.channels).map((channel) => (channel as { readonly address: string }).address),
      ['orders', 'parcels'],
    );
    assert.deepEqual(document.operations, {
      'shop.send.orders': {
        action: 'send',
        channel: { $ref: '#/channels/orders' },
        tags: [{ name: 'shop' }],
      },
      'billing.receive.orders': {
        action: 'receive',
        channel: { $ref: '#/channels/orders' },
        tags: [{ name: 'billing' }],
      },
      'shop.receive.orders': {
        action: 'receive',
        channel: { $ref: '#/channels/orders' },
        tags: [{ name: 'shop' }],
      },
    });
  });

  it('quotes names that YAML would not read as strings', () => {
    const names = ['1.0', 'true', 'No', '1e3', '2026-01-01', '-', '_x', '0x1f'];
    const document = parse(
      formatAsyncApi(
        'a: b #c',
        names.map((name) => ({ name, writers: ['a/b "c"'], readers: [], unknownDirection: [] })),
      ),
    );
    assert.equal(document.info.title, 'a: b #c');
    const channels = Object.entries<{ readonly address: unknown }>(document.channels);
    assert.deepEqual(
      channels.map(([key, { address }]) => [key, address]).sort(),
      names.map((name) => [name, name]).sort(),
    );
    const operations = Object.values<{ readonly channel: { readonly $ref: string } }>(document.operations);
    assert.deepEqual(
      operations.map(({ channel }) => channel.$ref),
      names.map((name) => `#/channels/${name}`),
    );
  });

  it('accepts an empty list of topics', () => {
    assert.deepEqual(parse(formatAsyncApi('Shop', [])).channels, {});
  });
});

describe('formatMermaidDiagram', () => {
  it('draws topics between their producers and consumers', () => {
    assert.equal(
      formatMermaidDiagram(topics),
      `flowchart LR
  service1["billing"]
  service2["shop"]
  topic1(["orders"])
  service2 --> topic1
  topic1 --> service1
  topic1 --> service2
`,
    );
  });

  it('escapes special characters in labels', () => {
    const [, service] = formatMermaidDiagram([
      { name: 'orders', writers: ['a "b" <c>'], readers: [], unknownDirection: [] },
    ]).split('\n');
    assert.equal(service, '  service1["a #34;b#34; #60;c#62;"]');
  });
});

it('serviceTopics omits names that Kafka does not allow', () => {
  const location = { path: 'a.ts', line: 0, act: 'writes', service: 'shop' } as const;
  assert.deepEqual(
    serviceTopics([
      { ...location, name: 'or ders' },
      { ...location, name: 'orders' },
    ]),
    [{ name: 'orders', writers: ['shop'], readers: [], unknownDirection: [] }],
  );
});

describe('unknown directions and topics', () => {
  const uncertain: readonly ServiceTopic[] = [
    { name: 'orders', writers: [], readers: [], unknownDirection: ['audit'] },
    { name: '', writers: ['shop'], readers: ['audit'], unknownDirection: [] },
  ];

  it('are dotted lines in Mermaid, with no flow between unrelated services', () => {
    assert.deepEqual(formatMermaidDiagram(uncertain).split('\n').slice(3, -1), [
      '  topic1(["orders"])',
      '  service1 -.-|direction unknown| topic1',
      '  service2 -.-> service2out(["unknown topic"])',
      '  service1in(["unknown topic"]) -.-> service1',
    ]);
  });

  it('are an extension field and a channel without an address in AsyncAPI', () => {
    const { channels, operations } = parse(formatAsyncApi('Shop', uncertain));
    assert.deepEqual(channels.orders['x-unknown-direction'], ['audit']);
    assert.equal(channels['(unknown)'].address, null);
    assert.deepEqual(Object.keys(operations), ['shop.send.(unknown)', 'audit.receive.(unknown)']);
  });
});
