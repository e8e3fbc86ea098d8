/** Tests the warnings about messages that differ from a topic's recent messages or from its subject. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { appendFlags } from '../../../../../src/cli/common/commandLineOptions.ts';
import type { ClusterService } from '../../../../../src/client/clusterService.ts';
import { createStages } from '../../../../../src/client/produce/stages/createStages.ts';
import type { StoredRecord } from '../../../../../src/formats/messages/message.ts';
import { record } from '../../../views/dashboard/messages/recordFixtures.ts';
import { listedRegistry } from '../../schemas/listedRegistry.ts';

async function listWarnings(
  topic: string,
  values: readonly (Buffer | null)[],
  { registry = listedRegistry, records = [] as readonly StoredRecord[] } = {},
) {
  const cluster: Pick<ClusterService, 'metadata' | 'offsets' | 'read' | 'profile' | 'listOwnRanges'> = {
    metadata: async () => ({ topics: [] }) as never,
    offsets: async () => [{ topic, partition: 0, low: 0, high: records.length }],
    read: async (_options, { onRecords }) => ({
      done: Promise.resolve(onRecords(records)),
      pause() {},
      resume() {},
      async close() {},
    }),
    profile: { id: 'test', name: 'Test', bootstrapServers: [] },
    listOwnRanges: async () => [],
  };
  const warnings: string[] = [];
  const stages = createStages({
    service: cluster as ClusterService,
    registry,
    topic,
    l10n: englishLocalizer,
    root: import.meta.dirname,
    keepsPartition: false,
    produceOptions: {},
    loadLimits: async () => undefined,
    onWarning: ({ line, text, remedies }) => warnings.push(`${line} ${appendFlags(text, remedies)}`),
  });
  for (const [index, value] of values.entries())
    for (const stage of stages) await stage([{ line: index + 1, value }]);
  return warnings;
}

describe('publishing to a topic with too few messages to compare with', () => {
  const plain = Buffer.from('{"id":1}');

  it('warns once about a value without a schema ID if the topic has a subject', async () => {
    assert.deepEqual(await listWarnings('orders', [Buffer.from('000000000702', 'hex'), null, plain, plain]), [
      '3 The value has no schema ID, but the registry has the subject orders-value. Add --value-schema orders-value.',
    ]);
  });

  it('also warns if the topic has a single message', async () => {
    const records = [record(0, { value: Buffer.from('000000000702', 'hex') })];
    const warnings = await listWarnings('orders', [plain], { records });
    assert.match(warnings.join(), /^1 The value has no schema ID, but the registry has the subject/);
  });

  it('does not warn without a subject, or if the registry fails', async () => {
    assert.deepEqual(await listWarnings('other', [plain]), []);
    const versions = () => Promise.reject(new Error('No access.'));
    assert.deepEqual(
      await listWarnings('orders', [plain], { registry: { ...listedRegistry, versions } }),
      [],
    );
  });
});

describe('publishing to a topic with recent messages', () => {
  const json = Buffer.from('{"id":1}');
  const withRecent = (parts: Parameters<typeof record>[1]) => ({
    records: [0, 1].map((offset) => record(offset, { key: null, value: json, ...parts })),
  });

  it('warns once about each difference, with the fix for the command line', async () => {
    const long = Buffer.from('0000000000000007', 'hex');
    const cases: readonly (readonly [Parameters<typeof record>[1], RegExp])[] = [
      [{}, /^$/],
      [{ value: { id: 'a' } }, /^1 The field .* in the other messages\.$/],
      [{ headers: { via: 'web' } }, /^1 The header .* Add "headers":\{"via":"web"\}\.$/],
      [{ headers: { via: '\0\x01\x02' } }, /^1 The header .* have it\.$/],
      [{ key: 'a' }, /^1 .* Send lines such as \{"key":…,"value":…\}\.$/],
      [{ key: long }, /^1 .*\}\. .* add --key-format long\.$/],
      [{ key: 'a', value: long }, /\n1 .* add --value-format long\.$/],
      [{ value: long }, /^1 .* add --value-format long\.$/],
    ];
    for (const [parts, expected] of cases)
      assert.match((await listWarnings('orders', [json, json], withRecent(parts))).join('\n'), expected);
  });

  it('reports at most ten differences', async () => {
    const headers = Object.fromEntries([...'abcdefghijkl'].map((name) => [name, 'x']));
    assert.equal((await listWarnings('orders', [json], withRecent({ headers }))).length, 10);
  });

  it('checks only the first 1,000 messages, as it does for a subject', async () => {
    for (const options of [withRecent({}), {}]) {
      const values = [...new Array(999).fill(null), Buffer.from('text')];
      assert.match((await listWarnings('orders', values, options)).join(), /^1000 /);
      assert.deepEqual(await listWarnings('orders', [null, ...values], options), []);
    }
  });
});
