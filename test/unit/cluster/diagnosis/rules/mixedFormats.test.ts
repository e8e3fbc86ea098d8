import assert from 'node:assert/strict';
import type { SampledMessage } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import { mixedFormats } from '../../../../../src/cluster/diagnosis/rules/mixedFormats.ts';
import { FakeCluster, fakeGroup, fakeMember } from '../fakeCluster.ts';

const java = { clientId: 'shop', family: 'java' } as const;
const python = { clientId: 'import', family: 'librdkafka' } as const;
const orders = { topic: 'orders', partition: 0 };

describe('mixed-formats', () => {
  const hex = (digits: string) => Buffer.from(digits, 'hex');
  const longKey = { key: hex('000000000000000d') };
  const textKey = { key: Buffer.from('13') };
  const framed = { value: hex('00000000071a0461') };
  const binary = { value: hex('080dff') };
  const typed = { headers: [{ key: '__TypeId__', value: Buffer.from('Order') }] };

  function publish(steps: readonly Partial<SampledMessage>[], topic = 'orders') {
    const cluster = new FakeCluster(mixedFormats);
    cluster.createTopic(topic);
    for (const message of steps) {
      cluster.append({ topic, partition: 0 }, message, message, message);
      cluster.run(1);
    }
    return cluster;
  }
  const fromTwo = (first: object, second: object) => [
    { ...first, publisher: java },
    { ...second, publisher: python },
  ];

  it('reports 8-byte and text keys, until the client changes its serializer', () => {
    const cluster = publish(fromTwo(longKey, textKey));
    assert.equal(
      cluster.run()[0]?.message,
      'Topic orders has 8-byte keys from client shop, and also text keys. See partition 0, offset 3, from client import.',
    );
    cluster.append(orders, { ...longKey, publisher: python });
    assert.deepEqual(cluster.run(), []);
  });

  it('reports one problem if key and value differ, and forgets old messages', () => {
    const cluster = publish(fromTwo({ ...longKey, ...framed }, textKey));
    assert.deepEqual(
      cluster.run().map(({ message }) => /values with a schema ID.*JSON values/.test(message)),
      [true],
    );
    assert.deepEqual(cluster.run(300), []);
  });

  it('reports formats without publishers only if they alternate', () => {
    assert.deepEqual(publish([framed, {}]).run(), []);
    assert.equal(publish([framed, {}, framed]).run().length, 1);
  });

  it('separates the topics of a cluster that has no topic IDs', () => {
    const cluster = new FakeCluster(mixedFormats);
    cluster.topics = ['orders', 'logs'].map((name) => ({ name, id: '', partitionCount: 1 }));
    for (let second = 0; second < 5; second++) {
      cluster.append(orders, framed);
      cluster.append({ topic: 'logs', partition: 0 }, {});
      assert.deepEqual(cluster.run(1), []);
    }
  });

  it('reports a missing type header unless consumers do not need it', () => {
    const cluster = publish(fromTwo(typed, {}));
    assert.equal(cluster.run(10)[0]?.label, 'missing type header');
    cluster.groups = [fakeGroup('python', [fakeMember('rdkafka', orders)])];
    assert.deepEqual(cluster.run(), []);
    cluster.groups = [
      fakeGroup('spring', [fakeMember('consumer-spring-1', orders)], [{ ...orders, offset: 6 }]),
    ];
    assert.deepEqual(cluster.run(), []);
  });

  it('reports a schema ID only while the registry lacks it', () => {
    const cluster = publish([{ ...framed, publisher: java }]);
    assert.deepEqual(cluster.run(), []);
    assert.match(Object.assign(cluster, { hasSchema: () => false }).run()[0]?.message ?? '', /schema ID 7/);
    assert.deepEqual(Object.assign(cluster, { hasSchema: () => true }).run(), []);
  });

  for (const topic of ['orders.DLT', 'orders-retry-0', 'app-store-changelog', '_schemas']) {
    it(`ignores the topic ${topic}`, () => assert.deepEqual(publish(fromTwo(framed, {}), topic).run(), []));
  }

  for (const [title, steps] of [
    ['tombstones', fromTwo({ ...framed, ...typed }, { value: null })],
    ['empty values', fromTwo(framed, { value: Buffer.of() })],
    ['empty keys', fromTwo(longKey, { key: Buffer.of() })],
    ['random keys of 8 bytes', fromTwo({ key: hex('f1e2d3c4b5a69788') }, textKey)],
    ['values with a schema ID that lack a type header', fromTwo({ ...framed, ...typed }, framed)],
    ['an unknown publisher, which can be the known one', [framed, { publisher: java }]],
    ['binary values that sometimes look like a frame', [framed, binary, framed]],
    ['messages without a key', fromTwo(longKey, {})],
    ['JSON and text', fromTwo({}, { value: Buffer.from('ping') })],
    [
      'schema keys that have 8 bytes',
      fromTwo({ key: hex('0000000001046162') }, { key: hex('00000000010261') }),
    ],
    [
      'one client that mixes formats',
      [framed, {}, framed].map((message) => ({ ...message, publisher: java })),
    ],
    [
      'messages from Eddy',
      [
        { ...longKey, publisher: java },
        { ...textKey, publisher: { clientId: 'eddy', family: 'eddy' } },
      ],
    ],
  ] as const) {
    it(`accepts ${title}`, () => assert.deepEqual(publish(steps).run(20), []));
  }

  for (const [first, second, expected] of [
    [longKey, { key: hex('0000000d') }, /8-byte keys .* 4-byte keys/],
    [textKey, { key: hex('0000018bcfe56800') }, /text keys .* 8-byte keys/],
    [textKey, { key: hex('00000000011a') }, /text keys .* keys with a schema ID/],
    [framed, binary, /schema ID .* binary values/],
    [framed, { value: hex('0000000d') }, /schema ID .* 4-byte values/],
    [framed, { value: hex('000000000000000d') }, /schema ID .* 8-byte values/],
    [{}, { headers: [{ key: '__value_schema_id', value: hex('0000000001') }] }, /JSON values .* schema ID/],
  ] as const) {
    it(`reports ${expected.source.replace('.*', 'and')}`, () => {
      assert.match(publish(fromTwo(first, second)).run()[0]?.message ?? '', expected);
    });
  }

  it('needs three messages in the other format, or with the unknown schema ID', () => {
    for (const cluster of [
      publish([{ publisher: java }]),
      Object.assign(publish([]), { hasSchema: () => false }),
    ]) {
      const counts = [1, 2, 3].map(() => {
        cluster.append(orders, { ...framed, publisher: python });
        return cluster.run().length;
      });
      assert.deepEqual(counts, [0, 0, 1]);
    }
  });

  it('blames the rarer of two formats that started together, and ignores old messages', () => {
    for (const [ageMs, expected] of [
      [0, 'import'],
      [300_000, undefined],
    ] as const) {
      const cluster = publish([]);
      const [usual, rare] = [{ ...framed, publisher: java }, { publisher: python }];
      cluster.append(orders, rare, rare, rare, usual, usual, usual, usual);
      cluster.now += ageMs;
      assert.equal(cluster.run()[0]?.subject.clientId, expected);
    }
  });

  it('does not read a schema ID from binary data', () => {
    const countFindings = (...steps: Partial<SampledMessage>[]) =>
      Object.assign(publish(steps), { hasSchema: () => false }).run().length;
    assert.equal(countFindings({ value: hex('00010000001a') }), 0);
    assert.equal(countFindings(binary, framed), 0);
    assert.equal(countFindings({ ...framed, key: binary.value }), 1);
  });

  it('reports a missing type header after 10 s, unless a group has committed that message', () => {
    const cluster = publish(fromTwo(typed, { headers: [{ key: 'trace', value: null }] }));
    const refunds = { topic: 'refunds', partition: 0 };
    cluster.groups = [fakeGroup('other', [fakeMember('rdkafka', refunds)])];
    assert.deepEqual(cluster.run(8), []);
    assert.deepEqual(cluster.run(1)[0]?.evidence, { type: 'typeHeader', partition: 0, offset: 3 });
    const offsets = [
      { ...orders, offset: 3 },
      { ...orders, partition: 1, offset: 9 },
      { ...refunds, offset: 9 },
    ];
    cluster.groups = [
      fakeGroup('python', [fakeMember('rdkafka', orders)]),
      fakeGroup('spring', [fakeMember('consumer-spring-1', orders)], offsets),
    ];
    assert.equal(cluster.run().length, 1);
  });
});
