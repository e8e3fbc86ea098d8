import assert from 'node:assert/strict';
import { HistoryLookup } from '../../../../src/cli/read/historyLookup.ts';
import { formatHistorySuffix, writeJsonWithHistory } from '../../../../src/cli/read/historyText.ts';
import { localError } from '../../../../src/client/errors.ts';
import type { MessageHistory } from '../../../../src/cluster/diagnosis/history/messageHistory.ts';
import { isMessageLine } from '../../../../src/formats/messages/jsonLines/jsonLine.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

const history: MessageHistory = {
  publisher: 'shop\t1',
  deliveries: [
    { group: 'stock', state: 'committed', count: 4, repeat: { reason: 'seek', at: 0 }, isExceptional: true },
    { group: 'audit', state: 'waiting', count: undefined, gap: 'beyondHistory', isExceptional: false },
  ],
};
const message = { ...record(0), history };

describe('the output of --deliveries', () => {
  const clock = useFakeClock();

  it('has two more columns in a pipe', () => {
    assert.deepEqual(formatHistorySuffix(message, undefined).split('\t').slice(1), [
      'shop\\t1',
      'stock: committed after 4 deliveries (seek); audit: not committed (deliveries unknown)',
    ]);
  });

  it('has one line per group on a terminal, and marks the exceptional ones', () => {
    assert.match(
      formatHistorySuffix(message, { columns: 80, isColoured: false }),
      /^\n {4}published by .*\n {2}! stock: .* after a seek\.\n {4}audit: not committed/,
    );
  });

  it("names the publisher's program, and keeps the client ID for scripts", () => {
    const publisherProcess = { id: 1, pid: 7, program: 'weigher.cjs', folder: '/depot' };
    const named = { ...record(0), history: { publisher: 'producer-1', publisherProcess, deliveries: [] } };
    const text = formatHistorySuffix(named, { columns: 80, isColoured: false });
    assert.match(text, /published by weigher \(client ID producer-1\)/);
    assert.equal(formatHistorySuffix(named, undefined).split('\t')[1], 'producer-1');
    const line = writeJsonWithHistory(named);
    assert.partialDeepStrictEqual(JSON.parse(line), { publisher: 'producer-1', publisherProgram: 'weigher' });
    assert.equal(isMessageLine(line), true);
  });

  it('lists readers without a group on a terminal and in a pipe', () => {
    const reader = {
      clientId: 'app',
      process: undefined,
      status: 'fetching',
      lastReceived: undefined,
      state: 'received',
      position: 1,
    } as const;
    const read = { ...record(0), history: { publisher: 'shop', deliveries: [], readers: [reader] } };
    assert.equal(
      formatHistorySuffix(read, undefined),
      '\tshop\tapp (no group): received, fetching at offset 1',
    );
    assert.match(formatHistorySuffix(read, { columns: 80, isColoured: false }), /shop\n {4}app \(no group\)/);
  });

  it('uses the names of services on a terminal', () => {
    const deliveries = history.deliveries.map((delivery) => ({ ...delivery, service: 'depot' }));
    const named = { ...record(0), history: { publisher: 'shop', service: 'billing', deliveries } };
    const text = formatHistorySuffix(named, { columns: 80, isColoured: false });
    assert.match(text, /published by billing \(client ID shop\)\n {2}! stock \(depot\): /);
  });

  it('has null for an unknown count in JSON', () => {
    const { deliveries } = JSON.parse(writeJsonWithHistory(message));
    assert.deepEqual([deliveries[0].count, deliveries[1].count], [4, null]);
  });

  it('is a message for publish, unlike a value with the same field names', () => {
    assert.equal(isMessageLine(writeJsonWithHistory(message)), true);
    assert.equal(isMessageLine('{"value":9,"publisher":"Penguin","deliveries":2}'), false);
  });

  it('reports an outage once, and recovers', async () => {
    const notes: string[] = [];
    let isDown = true;
    const eddy = async (): Promise<undefined> => {
      if (isDown) throw localError('NETWORK', 'No connection.');
    };
    const lookup = new HistoryLookup({ eddy, describeGroups: async () => [] }, (note) => notes.push(note));
    const readLater = async (): Promise<unknown> => {
      await clock.advance(5_000);
      return JSON.parse((await lookup.addHistories([record(0)])).map(writeJsonWithHistory).join()).deliveries;
    };
    assert.deepEqual([await readLater(), await readLater()], [null, null]);
    isDown = false;
    assert.deepEqual([await readLater(), notes.length, lookup.hasFailed], [[], 1, true]);
  });
});
