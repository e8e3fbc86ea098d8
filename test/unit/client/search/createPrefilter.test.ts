/** Compares a search with decoding and filtering every message. `EDDY_SEED` selects other logs and filters. */
// @slow

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { readFetchedRecords } from '../../../../src/client/consume/recordReader.ts';
import { type DecoderOptions, RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { createPrefilter } from '../../../../src/client/search/createPrefilter.ts';
import { scanRanges } from '../../../../src/client/search/scanRanges.ts';
import { codecs } from '../../../../src/formats/compression/codecs.ts';
import { compileFilter, type MessageFilter } from '../../../../src/formats/messages/filter/filter.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { encodeEndTransactionMarker } from '../../../../src/formats/protocol/controlRecords.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { readLastOffset, writeBaseOffset } from '../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch, type RecordFilter } from '../../../../src/formats/protocol/records.ts';
import { scaleRuns, selectCases } from '../../../shortRun.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';
import { type Encoding, ParcelRegistry, SearchCases } from './searchCases.ts';

interface Log {
  readonly batches: Buffer[];
  readonly aborted: { readonly producerId: number; readonly firstOffset: number }[];
  readonly committed: StoredRecord[];
}

const seed = Number(process.env.EDDY_SEED ?? 1);
const offsetsPerBatch = 8;
const endOffset = 30 * offsetsPerBatch;
const auto = { format: 'auto' };
const setups: readonly (readonly [Encoding, DecoderOptions['choices'] | undefined])[] = [
  ['text', undefined],
  ['text', { key: auto, value: { format: 'string' } }],
  ['longKeys', { key: auto, value: auto }],
  ['utf16', { value: { format: 'string(utf16le)' } }],
  ['schemaPrefix', { value: auto }],
  ['schemaHeader', {}],
  ['plainAvro', { value: { subject: 'parcels' } }],
];

/** The log has the gaps of compaction within and between batches, and committed and aborted transactions. */
function createLog(cases: SearchCases, encoding: Encoding, partition: number): Log {
  const log: Log = { batches: [], aborted: [], committed: [] };
  for (let baseOffset = 0; baseOffset < endOffset; baseOffset += offsetsPerBatch) {
    const isLast = baseOffset + offsetsPerBatch === endOffset;
    const type = isLast ? 'commit' : cases.pick([undefined, undefined, 'commit', 'abort'] as const);
    const records = [0, 1, 2, 3, 4, 5]
      .filter(() => cases.pick([true, true, false]))
      .map((offsetDelta) => ({ ...cases.createRecord(encoding), offsetDelta }));
    const producerId = baseOffset;
    const header = { baseOffset, lastOffsetDelta: 5, producerId, transactional: type !== undefined };
    const codec = cases.pick([{}, {}, { codec: 3 }, { codec: 4 }] as const);
    const batch = encodeBatch({ ...header, ...codec, records, compression: codecs });
    log.batches.push(batch);
    if (type === 'abort') log.aborted.push({ producerId, firstOffset: baseOffset });
    else log.committed.push(...readRecords(partition, batch));
    if (type === undefined) continue;
    const marker = encodeEndTransactionMarker({ type, coordinatorEpoch: 0 }, { id: producerId, epoch: 0 }, 0);
    writeBaseOffset(marker, 0, baseOffset + offsetsPerBatch - 1);
    log.batches.push(marker);
  }
  return log;
}

function readRecords(partition: number, batches: Buffer, filter?: RecordFilter): readonly StoredRecord[] {
  const records = readFetchedRecords({ topic: 't', partition, offset: 0 }, batches, {
    selectFilter: () => filter,
  });
  return Array.from({ [Symbol.iterator]: () => records }).filter((record) => record !== undefined);
}

function createDecoder(choices: DecoderOptions['choices']): RecordDecoder {
  return new RecordDecoder({
    choices,
    registry: new ParcelRegistry(),
    l10n: englishLocalizer,
    headerFormats: () => 'auto',
  });
}

function toPositions(records: readonly StoredRecord[]): readonly string[] {
  return records.map(({ partition, offset }) => `${partition}:${offset}`).sort();
}

describe('a search with a prefilter', () => {
  let broker: FakeBroker;
  let client: ClusterClient;
  let logs: readonly Log[];

  before(async () => {
    broker = await FakeBroker.start(
      handleApi(metadataApi, 7, () => broker.metadata('t', logs.length)),
      handleApi(fetchApi, 4, ({ topics }) => {
        const partitions = topics
          .flatMap((topic) => topic.partitions)
          .map(({ partition, fetchOffset }) => {
            const { batches, aborted } = logs[partition] as Log;
            return {
              partitionIndex: partition,
              errorCode: 0,
              highWatermark: endOffset,
              lastStableOffset: endOffset,
              abortedTransactions: aborted,
              records: Buffer.concat(
                batches.filter((batch) => readLastOffset(batch, 0) >= fetchOffset).slice(0, 25),
              ),
            };
          });
        return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions }] };
      }),
    );
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
  });

  after(async () => {
    await client.close();
    broker.close();
  });

  for (const [index, [encoding, choices]] of setups.entries()) {
    it(`finds exactly the committed matches: ${encoding}, decoded with ${JSON.stringify(choices ?? 'nothing')}`, async () => {
      const cases = new SearchCases(seed * setups.length + index);
      logs = [0, 1].map((partition) => createLog(cases, encoding, partition));
      const decoder = choices && createDecoder(choices);
      const decode = async (records: readonly StoredRecord[]) => (await decoder?.decode(records)) ?? records;
      const all = await decode(logs.flatMap(({ committed }) => committed));
      if (encoding !== 'text')
        assert.ok(all.every(({ decoded }) => decoded?.value?.json ?? decoded?.key?.json));
      let matchCount = 0;
      for (const filter of selectCases(cases.createFilters(), index)) {
        const compiled = compileFilter(filter);
        assert.ok('test' in compiled, filter.text);
        const isMatch = (record: StoredRecord): boolean => compiled.test?.(record) === true;
        const found: StoredRecord[] = [];
        await scanRanges(client, {
          ranges: logs.map((_, partition) => ({ topic: 't', partition, offset: 0, until: endOffset })),
          order: cases.pick(['oldestFirst', 'newestFirst'] as const),
          prefilter: createPrefilter({ filters: [filter] }, () => decoder),
          select: async (candidates) => (await decode(candidates)).filter(isMatch),
          onMatches: (matches) => found.push(...matches),
        });
        assert.deepEqual(toPositions(found), toPositions(all.filter(isMatch)), JSON.stringify(filter));
        matchCount += found.length;
      }
      assert.ok(matchCount > scaleRuns(all.length));
    }).timeout(600_000);
  }
});

describe('createPrefilter', () => {
  const where = (text: string): MessageFilter => ({ text, mode: 'expression', matchCase: false });

  for (const [encoding, choices] of setups.filter(([name]) => /longKeys|Prefix|Avro/.test(name))) {
    it(`rejects all messages without the text: ${encoding}`, async () => {
      const { batches, committed } = createLog(new SearchCases(1), encoding, 0);
      const decoder = createDecoder(choices ?? {});
      await decoder.decode(committed);
      const filters = [
        where('value.text == "부산"'),
        { ...where('부산'), mode: 'text' },
        { ...where('부산\\d+'), mode: 'regex' },
      ] as const;
      for (const filter of filters) {
        const prefilter = createPrefilter({ filters: [filter] }, () => decoder)?.('t');
        const candidates = readRecords(0, Buffer.concat(batches), prefilter);
        assert.deepEqual(toPositions(candidates), [], filter.text);
      }
    });
  }

  it('retains the values in which an expression cannot read a field', () => {
    const values = ['{"id":"other"}', 'plain text', '[1]', '{"id":'];
    const batch = encodeBatch({ records: values.map((value) => ({ key: null, value: Buffer.from(value) })) });
    const prefilter = createPrefilter({ filters: [where('value.id == "A-17"')] }, () => undefined)?.('t');
    const candidates = Array.from(decodeRecords(batch, codecs, undefined, prefilter), ({ value }) =>
      String(value),
    );
    assert.deepEqual(candidates, values.slice(1));
  });
});
