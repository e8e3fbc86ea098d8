import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { clusterRequest } from '../../../../src/views/dashboard/cluster/clusterRequests.ts';
import { comparisonRequest } from '../../../../src/views/dashboard/comparison/comparisonProtocol.ts';
import type { DashboardRequest } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { exampleRequest } from '../../../../src/views/dashboard/example/exampleProtocol.ts';
import { frameRequest } from '../../../../src/views/dashboard/frameRequests.ts';
import { groupsRequest } from '../../../../src/views/dashboard/groups/groupsRequests.ts';
import { filtersRequest } from '../../../../src/views/dashboard/messages/filtersProtocol.ts';
import { messagesRequest } from '../../../../src/views/dashboard/messages/messagesRequests.ts';
import { draftLimits, publishRequest } from '../../../../src/views/dashboard/publish/publishRequests.ts';
import { draft } from '../../webview/fixtures/sampleData.ts';

const watch = { group: 'billing', topic: 'a.b' };
const from = { kind: 'offset', offset: 7 } as const;
const query = { topic: 'a.b', from, partitions: null, uncommitted: false } as const;
const position = { topic: 'orders', partition: 1, offset: 20_149 };

const validRequests: readonly DashboardRequest[] = [
  { type: 'ready', view: 'messages' },
  { type: 'openView', view: 'cluster' },
  { type: 'watch', watch: { group: '', topic: '' } },
  { type: 'inspect', topic: 'a.b', key: '', keyFormat: '' },
  { type: 'publish', id: 'x', draft },
  {
    type: 'publish',
    id: 'x',
    draft: { ...draft, partition: 2, copies: draftLimits.copies, tombstone: true },
  },
  { type: 'clearSends' },
  { type: 'createTopic', topic: 'a.b' },
  { type: 'publishFile', topic: '' },
  {
    type: 'keepDraft',
    draft: { ...draft, headers: [{ key: '', value: 'AA==', format: 'string(base64)' }] },
  },
  { type: 'practice', watch, protocol: 'classic', count: 5 },
  { type: 'practiceRate', name: null, messagesPerSecond: 50 },
  { type: 'practiceRate', name: 'practice-1', messagesPerSecond: 1 },
  { type: 'killPractice', name: 'practice-1' },
  { type: 'findingAction', action: 'skipMessage', finding: 'stuck-consumer billing' },
  { type: 'promptForTopic' },
  { type: 'deleteTemporaryGroups', groupIds: ['console-consumer-1'] },
  { type: 'holdConsumers', groupId: 'billing', clientIds: ['app'], isHeld: true },
  { type: 'groupAction', action: 'resetOffsets', group: 'billing' },
  { type: 'startCluster' },
  { type: 'selectCluster', id: 'x' },
  { type: 'retry' },
  { type: 'dismissError' },
  { type: 'explainNaming' },
  { type: 'readRecords', query },
  {
    type: 'readRecords',
    query: { topic: '', from: { kind: 'latest' }, partitions: [0, 2], uncommitted: true },
  },
  { type: 'readRecords', query: { ...query, from: { kind: 'time', at: 5, until: null } } },
  { type: 'readRecords', query: { ...query, from: { kind: 'time', at: 5, until: 9 } } },
  { type: 'filterRecords', filter: { text: 'a', mode: 'expression', matchCase: false } },
  { type: 'recordsWindow', first: 99_000, count: 300 },
  { type: 'pauseRecords', isPaused: true },
  { type: 'selectRecord', position, all: false },
  { type: 'selectRecord', position: null, all: true },
  { type: 'cancelRecords' },
  { type: 'recordsRange', range: null },
  { type: 'recordsRange', range: { from: 1, until: 2 } },
  { type: 'copyRecord', position, part: 'kafka' },
  { type: 'resendRecord', position },
  { type: 'keepRecord', position },
  { type: 'selectForCompare', position },
  { type: 'compareRecords', left: position, right: position },
  { type: 'saveKafka', draft },
  { type: 'updateTestMessage', typeName: 'a', draft },
  { type: 'renameTestMessage', typeName: 'a', topic: 'orders' },
  { type: 'removeTestMessage', typeName: 'a', topic: 'orders' },
  { type: 'startTrace', position, names: ['value', 'items', 0, 'sku'] },
  { type: 'startTrace', position, names: null },
  { type: 'closeTrace' },
  { type: 'exportRecords' },
  { type: 'addColumn', names: ['value', 'items', 0] },
  { type: 'savePageState', page: { view: 'groups', nested: { rows: [1] } } },
  { type: 'rememberFilter', topic: 'a.b', filter: { text: 'a', mode: 'text', matchCase: true } },
  { type: 'brokerAction', request: { type: 'slowNode', nodeId: 1, delayMs: 60_000 } },
  { type: 'compare', selection: { fault: 'latest', partitions: 1 } },
  { type: 'example', action: 'start' },
];

const schemas = [
  frameRequest,
  publishRequest,
  groupsRequest,
  messagesRequest,
  filtersRequest,
  clusterRequest,
  comparisonRequest,
  exampleRequest,
];

/** Parses a request, and asserts that at most one schema accepts it. */
function parse(value: unknown): DashboardRequest | undefined {
  const accepted = schemas.flatMap((schema): DashboardRequest | [] => schema.safeParse(value).data ?? []);
  assert.ok(accepted.length < 2, `${accepted.length} schemas accept ${JSON.stringify(value)}`);
  return accepted[0];
}

describe('webview requests', () => {
  it('accepts valid requests unchanged', () => {
    for (const message of validRequests) {
      assert.deepEqual(parse(JSON.parse(JSON.stringify(message))), message);
    }
  });

  it('removes unknown fields', () => {
    const sent = { type: 'publish', id: 'x', draft: { ...draft, evil: 1 }, more: true };
    assert.deepEqual(parse(sent), { type: 'publish', id: 'x', draft });
  });

  it('removes empty schema fields from a draft', () => {
    const sent = { type: 'keepDraft', draft: { ...draft, keySchema: '', valueSchema: 'a.avsc' } };
    assert.deepEqual(parse(sent), { type: 'keepDraft', draft: { ...draft, valueSchema: 'a.avsc' } });
  });

  for (const [description, message] of Object.entries({
    'an unknown type': { type: 'eval', code: '1' },
    'no type': { watch },
    'a draft without topic': { type: 'publish', id: 'x', draft: { ...draft, topic: '' } },
    'a draft without id': { type: 'publish', id: '', draft },
    'no copies': { type: 'publish', id: 'x', draft: { ...draft, copies: 0 } },
    'too many copies': { type: 'publish', id: 'x', draft: { ...draft, copies: draftLimits.copies + 1 } },
    'half a copy': { type: 'publish', id: 'x', draft: { ...draft, copies: 1.5 } },
    'a negative partition': { type: 'publish', id: 'x', draft: { ...draft, partition: -1 } },
    'a missing partition': { type: 'publish', id: 'x', draft: { ...draft, partition: undefined } },
    'a header without value': { type: 'publish', id: 'x', draft: { ...draft, headers: [{ key: 'a' }] } },
    'too many headers': {
      type: 'publish',
      id: 'x',
      draft: { ...draft, headers: Array(draftLimits.headers + 1).fill({ key: 'a', value: 'b' }) },
    },
    'a huge value': {
      type: 'publish',
      id: 'x',
      draft: { ...draft, value: 'x'.repeat(draftLimits.valueLength + 1) },
    },
    'an unknown view': { type: 'openView', view: 'toString' },
    'six practice consumers': { type: 'practice', watch, protocol: 'classic', count: 6 },
    'a rate of zero': { type: 'practiceRate', name: null, messagesPerSecond: 0 },
    'an unknown start position': { type: 'readRecords', query: { ...query, from: { kind: 'middle' } } },
    'an offset before the first': {
      type: 'readRecords',
      query: { ...query, from: { kind: 'offset', offset: -1 } },
    },
    'partitions that are strings': { type: 'readRecords', query: { ...query, partitions: ['0'] } },
    'a filter that is too long': {
      type: 'filterRecords',
      filter: { text: 'x'.repeat(2_001), mode: 'text', matchCase: true },
    },
    'a window that is too large': { type: 'recordsWindow', first: 0, count: 100_000 },
    'a reversed time range': { type: 'recordsRange', range: { from: 2, until: 1 } },
    'a copy without a record': { type: 'copyRecord', position: null, part: 'key' },
    'a name that is too long in UTF-16 code units': { type: 'createTopic', topic: '😀'.repeat(501) },
    'a column outside key, value and headers': { type: 'addColumn', names: ['offset'] },
    'a page state that is a list': { type: 'savePageState', page: [] },
    'a fault that bypasses the prompt': { type: 'brokerAction', request: { type: 'injectFault', nodeId: 1 } },
    'a watch that is a list': { type: 'watch', watch: [] },
  })) {
    it(`rejects ${description}`, () => assert.equal(parse(message), undefined));
  }

  it('does not throw for any input', async () => {
    const types = fc.constantFrom(...validRequests.map((message) => message.type));
    await fc.assert(fc.property(fc.anything(), (value) => void parse(value)));
    await fc.assert(
      fc.property(types, fc.object(), (type, rest) => {
        const parsed = parse({ ...rest, type });
        return parsed === undefined || parsed.type === type;
      }),
    );
  });
});
