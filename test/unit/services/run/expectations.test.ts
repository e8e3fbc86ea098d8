/**
 * Tests expectations without a cluster: counting, failure reports, and that an incomplete read never passes.
 */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { ClusterService, ReadHandlers } from '../../../../src/client/clusterService.ts';
import { brokerError } from '../../../../src/client/errors.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { compileConditions } from '../../../../src/formats/messages/filter/conditions.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { readConditions } from '../../../../src/services/run/expectations/expressions.ts';
import { MatchCounter } from '../../../../src/services/run/expectations/matchCounter.ts';
import { TopicWatch } from '../../../../src/services/run/expectations/topicWatch.ts';
import type { RunContext } from '../../../../src/services/run/runContext.ts';
import { runFile } from '../../../../src/services/run/runFile.ts';
import { createRunVariables } from '../../../../src/services/run/variables.ts';

function compile(expression: string) {
  const compiled = compileConditions(expression);
  assert.ok('conditions' in compiled, expression);
  return compiled.conditions;
}

function message(value: unknown, overrides: Partial<StoredRecord> = {}): StoredRecord {
  return {
    partition: 0,
    offset: 0,
    key: null,
    headers: [],
    value: Buffer.from(JSON.stringify(value)),
    ...overrides,
  } as StoredRecord;
}

function countMatches(
  expression: string,
  count: number | undefined,
  ...records: readonly StoredRecord[]
): MatchCounter {
  const counter = new MatchCounter(compile(expression), { count, withinMs: 500 });
  for (const record of records) counter.add(record);
  return counter;
}

describe('compileConditions', () => {
  for (const parts of [
    ['value.a == 1', 'key == "a && b"', '!tombstone'],
    ['(value.a || value.b)', '!(value.c && value.d)'],
    ['value.a && value.b || value.c'],
    ['value.a && value.b ? true : false'],
    ['value.items.all(i, i.a && i.b)', 'size > 0'],
    ['value.a', 'value.b // not && this'],
  ]) {
    it(`finds ${parts.length} condition(s) in ${parts.join(' && ')}`, () => {
      assert.deepEqual(
        compile(parts.join(' && ')).map(({ text }) => text),
        parts,
      );
    });
  }
});

describe('unquoted variables in a condition', () => {
  const read = (day: string) => {
    const variables = createRunVariables({ overrides: new Map([['day', day]]) });
    const scope = { variables, definitions: [], producers: new Map(), cluster: undefined };
    return readConditions({ text: 'value.day == {{day}}', start: 0, end: 20 }, scope);
  };

  it('accepts a number and rejects a date, which would be parsed as a subtraction', () => {
    assert.ok('value' in read('20261102'));
    assert.ok('problem' in read('2026-11-02'));
  });
});

describe('MatchCounter with different types', () => {
  const refund = message({ id: 1001, code: '200', paid: true });

  it('fails @expect-none if a message differs only in a type, even after one with the same type', () => {
    const counter = countMatches('value.id == "1001"', 0, message({ id: 'a' }), refund);
    assert.deepEqual([counter.isMet, counter.isDecided, counter.messages], [false, true, [refund]]);
    assert.match(counter.report('refunds', englishLocalizer), /only in a type/);
    assert.deepEqual(counter.describeWarnings(englishLocalizer), [
      'value.id is a number, but "1001" is a string. Did you mean value.id == 1001?',
    ]);
    for (const expression of ['value.code in [200] && value.paid == "true"', '!(value.code != 200)'])
      assert.equal(countMatches(expression, 0, refund).isMet, false, expression);
  });

  it('fails @expect-none if only the types inside a list or an object differ', () => {
    const order = message({ ids: [1, 2], owner: { id: '7', tags: ['a'], note: null } });
    const owner = 'value.owner == {"id": 7, "tags": ["a"], "note": null}';
    for (const expression of ['value.ids == ["1", 2]', owner]) {
      const counter = countMatches(expression, 0, order);
      assert.deepEqual([counter.isMet, counter.describeWarnings(englishLocalizer)], [false, []], expression);
    }
    for (const expression of ['value.ids == ["2", "1"]', 'value.ids == ["1"]', 'value.owner == {"id": 7}'])
      assert.equal(countMatches(expression, 0, order).isMet, true, expression);
  });

  it('passes @expect-none if the message also differs in another way', () => {
    for (const expression of [
      'value.id == "1002"',
      'value.id == "01001"',
      'value.id == "1001" && !value.paid',
      'type(value.id) == string && value.id == "1001"',
    ])
      assert.equal(countMatches(expression, 0, refund).isMet, true, expression);
  });

  it('does not warn if another condition handles the type', () => {
    for (const expression of [
      'type(value.id) == string && value.id == "1001"',
      'value.id != 1001 && value.id != "1001"',
    ])
      assert.deepEqual(countMatches(expression, 0, refund).describeWarnings(englishLocalizer), []);
  });

  it('does not change which messages match', () => {
    assert.equal(countMatches('value.id == "1001"', undefined, refund).isMet, false);
    assert.equal(countMatches('value.id != "1001"', 0, refund).isMet, false);
  });

  it('matches both types with string(), as in the manual', () => {
    const records = [message({ id: 1234567890123 }), message({ id: '1234567890123' }), message({})];
    assert.ok(countMatches('has(value.id) && string(value.id) == "1234567890123"', 2, ...records).isMet);
  });
});

describe('MatchCounter', () => {
  it('reports the nearest message and only its false condition', () => {
    const records = [message({ id: 7, status: 'NEW' }), message({ id: 8, status: 'PAID' }), message({})];
    const counter = countMatches('value.id == 7 && value.status == "PAID"', undefined, ...records);
    assert.deepEqual(counter.report('orders', englishLocalizer).split('\n'), [
      'No message matched within 0.5s.',
      'Messages read from orders: 3, matching: 0.',
      'Nearest message:',
      '  false: value.status == "PAID" (value.status is "NEW")',
      '  partition 0  offset 0',
      '  value: {"id":7,"status":"NEW"}',
    ]);
  });

  it('is met at exactly the expected count and decided only when it is exceeded', () => {
    const counters = [1, 2, 3].map((length) =>
      countMatches('value == 1', 2, ...Array.from({ length }, () => message(1))),
    );
    assert.deepEqual(
      counters.map(({ isMet }) => isMet),
      [false, true, false],
    );
    assert.deepEqual(
      counters.map(({ isDecided }) => isDecided),
      [false, false, true],
    );
  });

  for (const [description, expression, record] of [
    ['has another type', 'value.amount < 0', message({ amount: '-1' })],
    ['was not decoded', 'has(value.error)', message('', { decoded: { value: { reason: 'No registry.' } } })],
    ['is too large to be read as JSON', 'has(value.error)', message({ error: 'x'.repeat(17_000_000) })],
  ] as const) {
    it(`reports an unknown count for a message that ${description}, unless another condition excludes it`, () => {
      assert.match(
        countMatches(expression, 0, record).report('orders', englishLocalizer),
        /^The count is unknown/,
      );
      assert.ok(countMatches(`${expression} && key == "other"`, 0, record).isMet);
    });
  }
});

describe('an expectation on a missing topic', () => {
  it('requests the metadata of only that topic', async () => {
    const requested = new Set<string | undefined>();
    const service = {
      profile: { id: 'x', name: 'x', bootstrapServers: [] },
      async metadata(names?: readonly string[]) {
        requested.add(names?.join());
        return { topics: [] };
      },
      admin: { offsetsForTimes: async () => ({ items: [], failures: [] }), listDeniedTopics: async () => [] },
    };
    const { signal } = new AbortController();
    const choices = { choices: [], problems: [] };
    const context = { service, signal, choices, l10n: englishLocalizer, variables: createRunVariables({}) };
    const file = parseKafkaFile(
      'CONSUMER a\ntopic: absent\nfrom: earliest\n-- @expect: true\n-- @within: 1ms\n',
    );
    const results = await runFile(file, context as unknown as RunContext);
    assert.match(results[0]?.text ?? '', /"absent" does not exist/);
    assert.deepEqual([...requested], ['absent']);
  });
});

describe('TopicWatch', () => {
  const topicPartition = { topic: 'orders', partition: 0 };
  const endingAt = (offset: number) => ({ items: [{ ...topicPartition, offset }], failures: [] });

  async function watch(
    read: (handlers: ReadHandlers) => unknown,
    ends: object = endingAt(5),
  ): Promise<MatchCounter> {
    const service = {
      metadata: async () => ({ topics: [{ name: 'orders', partitions: [topicPartition] }] }),
      admin: { offsetsForTimes: async () => ends },
      read: async (_: unknown, handlers: ReadHandlers) => ({
        done: new Promise(setImmediate).then(() => read(handlers)),
        close: async () => {},
      }),
    } as unknown as ClusterService;
    const counter = countMatches('true', 0);
    const { signal } = new AbortController();
    const starts = [{ ...topicPartition, offset: 4 }];
    await new TopicWatch({
      service,
      topic: 'orders',
      partitions: undefined,
      starts,
      matchCounter: counter,
      decode: async (records) => records,
      signal,
      l10n: englishLocalizer,
      timeoutMs: 0,
    }).watch(0);
    return counter;
  }

  it('reads the existing records even after the timeout', async () => {
    assert.equal((await watch(({ onRecords }) => onRecords([message(1)]))).isMet, false);
    assert.equal((await watch(({ onEnd }) => onEnd?.(topicPartition))).isMet, true);
  });

  it('fails if the read ends early', async () => {
    await assert.rejects(
      watch(() => {}),
      /could not be read to its end/,
    );
  });

  for (const name of ['TOPIC_AUTHORIZATION_FAILED', 'OFFSET_OUT_OF_RANGE', 'CORRUPT_MESSAGE'] as const) {
    it(`fails after ${name}`, async () => {
      const read = ({ onError, onEnd }: ReadHandlers) => [
        onError(brokerError(errorCodes[name])),
        onEnd?.(topicPartition),
      ];
      await assert.rejects(watch(read), { name });
    });
  }

  it('fails if a partition has no leader or was truncated', async () => {
    const failures = [{ ...topicPartition, error: brokerError(errorCodes.LEADER_NOT_AVAILABLE) }];
    await assert.rejects(
      watch(() => {}, { items: [], failures }),
      { name: 'LEADER_NOT_AVAILABLE' },
    );
    await assert.rejects(
      watch(() => {}, endingAt(1)),
      /ends before/,
    );
  });
});

describe('an expectation of no match', () => {
  const headers = [{ key: 'trace-id', value: Buffer.from('t') }];
  const parcel = message({ parcel: { weight: 3 }, labels: [{ colour: 'red' }], error: null }, { headers });

  for (const [condition, field] of [
    ['value.parcell.weight == 9', 'value.parcell'],
    ['value.weight == 9', 'value.weight'],
    ['has(value.parcel) && value.parcel.wieght == 9', 'value.parcel.wieght'],
    ['value.labels.exists(label, label.color == "blue")', 'color'],
    ['headers["traceId"] == "t"', 'traceId'],
  ] as const) {
    it(`fails for the misspelt field in ${condition}`, () => {
      const counter = countMatches(condition, 0, parcel);
      assert.equal(counter.isMet, false);
      const report = counter.report('t', englishLocalizer);
      assert.ok(report.includes(`${field} looks misspelt`), report);
    });
  }

  for (const condition of [
    'value.refund == 1',
    'has(value.errors) && value.errors == 1',
    'has(value.parcels.weight)',
    '"errors" in value && value.errors == 1',
    '"traceId" in headers && headers.traceId == "t"',
  ]) {
    it(`passes for the absent or guarded field in ${condition}`, () => {
      assert.ok(countMatches(condition, 0, parcel).isMet);
    });
  }

  it('passes if a later message has the field', () => {
    assert.ok(countMatches('value.errors == 1', 0, parcel, message({ errors: 2 })).isMet);
  });

  it('fails if it tests the schema of a value that the registry did not return', () => {
    const undecoded = message(0, { decoded: { value: { reason: 'Denied.', isRegistryFailure: true } } });
    assert.equal(countMatches('schema.name == "shop.Refund"', 0, undecoded).isMet, false);
  });
});
