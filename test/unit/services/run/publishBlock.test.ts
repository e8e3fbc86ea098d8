/** Tests publishing PRODUCER blocks with variables and data rows, and the errors that prevent it. */

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fastCheck from 'fast-check';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { localError } from '../../../../src/client/errors.ts';
import { SendError } from '../../../../src/client/produce/send/sendError.ts';
import { SentOffsets } from '../../../../src/client/produce/send/sentOffsets.ts';
import {
  formatPublishedMessages,
  messagesStartFor,
} from '../../../../src/editor/kafkaFiles/publishedMessages.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { createBlockScope } from '../../../../src/formats/kafkaFile/variables/scope.ts';
import type { RecordToSend } from '../../../../src/formats/messages/message.ts';
import {
  type BlockPublishResult,
  type PublishContext,
  type PublishOptions,
  prepareProducer,
  publishPrepared,
} from '../../../../src/services/run/publishBlock.ts';
import { createRunVariables, type VariableSources } from '../../../../src/services/run/variables.ts';
import { scaleRuns } from '../../../shortRun.ts';
import { countingFunctions } from '../../formats/kafkaFile/countingFunctions.ts';

const blockHeader = 'PRODUCER\ntopic: t\n';
const environment = { name: 'dev', values: new Map([['a', 'environment']]), secrets: ['token'] };
let folder: string;

interface RunOptions extends VariableSources, PublishOptions, Pick<PublishContext, 'sendSettings'> {
  readonly root?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly produce?: PublishContext['service']['produce'];
}

/** Publishes every block in the text to a fake cluster "dev" with one partition. */
async function run(text: string, options: RunOptions = {}) {
  const records: RecordToSend[] = [];
  const service: Partial<PublishContext['service']> = {
    profile: { id: '1', name: 'dev', bootstrapServers: [] },
    metadata: () => Promise.reject(new Error('A check that fails does not prevent publishing.')),
    produce:
      options.produce ??
      (async (batch) =>
        batch.map((item) => ({
          topic: item.topic,
          partition: 0,
          offset: records.push(item) - 1,
          inSync: 1,
          replicas: 1,
        }))),
  };
  const choices = { choices: [], protoPaths: [], problems: [] };
  const context = {
    service: service as PublishContext['service'],
    choices,
    folder,
    sendSettings: options.sendSettings ?? {},
    root: options.root,
    registry: undefined,
    l10n: englishLocalizer,
  };
  const file = parseKafkaFile(text);
  const variables = createRunVariables({
    functions: countingFunctions(),
    environment,
    ...options,
    process: { env: options.env, fileText: text },
  });
  const published: BlockPublishResult[] = [];
  for (const located of file.blocks) {
    assert.ok(located.block.kind === 'producer');
    const prepared = await prepareProducer(
      located.block,
      createBlockScope(file, located, variables),
      context,
    );
    if ('failure' in prepared)
      published.push({ sent: new SentOffsets(), warnings: [], messages: [], ...prepared });
    else published.push(await publishPrepared(prepared, options));
  }
  const texts = (side: 'key' | 'value') =>
    records.map((item) => item[side] && Buffer.from(item[side]).toString());
  const failure = published.flatMap((item) => item.failure?.message ?? []).join('\n');
  return { records, keys: texts('key'), values: texts('value'), published, failure };
}

/** Writes a data file and returns the start of a block that reads it. */
function fromFile(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return `${blockHeader}-- @messages: ${name}\n`;
}

describe('publishing a block', () => {
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-rows-'));
  });
  after(() => rmSync(folder, { recursive: true }));

  it('resolves a variable from --var, the block, the file and the environment, in that order', async () => {
    const text = `-- @var a = file/{{a}}\n${blockHeader}-- @var a = inside\n{{a}}\n###\n-- @var a = above\n${blockHeader}{{a}}\n###\n${blockHeader}{{a}}`;
    assert.deepEqual((await run(text)).values, ['inside', 'above', 'file/environment']);
    assert.deepEqual((await run(text, { overrides: new Map([['a', 'x']]) })).values, ['x', 'x', 'x']);
  });

  it('evaluates a variable once per run and a function once per message', async () => {
    const block = `${blockHeader}key: {{id}}\n{{string.uuid}}\n###\n`;
    const { keys, values } = await run(`-- @var id = {{string.uuid}}\n${block}${block}`, { count: 2 });
    assert.deepEqual([new Set(keys).size, new Set(values).size], [1, 4]);
  });

  it('substitutes fields of the last message of an earlier block without losing digits', async () => {
    const first = 'PRODUCER made\ntopic: t\nkey: k\nheaders: trace-id=7\n{"items":[{"id":9007199254740993}]}';
    const second =
      'PRODUCER\ntopic: {{made.topic}}.next\n{{made.key}} {{made.value.items[0].id}} {{made.offset}} {{made.headers.trace-id}}';
    const { values, records } = await run(`${first}\n###\n${second}`, { count: 2 });
    assert.deepEqual([records[2]?.topic, values[2]], ['t.next', 'k 9007199254740993 1 7']);
  });

  it('escapes values inside JSON strings and does not expand templates in them', async () => {
    const unit = fastCheck.constantFrom('"', '\\', '\n', "'", '{{a}}', '$&', '가');
    const property = fastCheck.property(fastCheck.string({ unit, minLength: 1 }), async (X) => {
      const { keys, values } = await run(`${blockHeader}key: {{env.X}}\n{"a":"\\"{{env.X}}"}`, {
        env: { X },
      });
      assert.deepEqual([keys[0], JSON.parse(values[0] ?? '').a], [X, `"${X}`]);
    });
    await fastCheck.assert(property, { seed: 19, numRuns: scaleRuns(50) });
  });

  for (const text of ['{{Name}} {{이름}}', 'a {{string.uuid', '{"a":"{{string.uuid","b":{"c":1}}']) {
    it(`sends ${text} as text`, async () => assert.deepEqual((await run(blockHeader + text)).values, [text]));
  }

  const invalidBlocks: readonly (readonly [string, RegExp])[] = [
    [`${blockHeader}{{nope}}`, /Variable "nope" is not defined/],
    [`-- @var b = {{b}}\n${blockHeader}{{b}}`, /Variable "b" is not defined/],
    [`-- @var b = 12,5\n${blockHeader}{"total": {{b}}}`, /"b" is "12,5", which is not valid JSON/],
    [`${blockHeader}{{env.HOME}}`, /Restricted Mode/],
    [`${blockHeader}{{token}}`, /Secret "token" has no value/],
    ['-- @var b = {{token}}\nPRODUCER\ntopic: {{b}}\nv', /Secret "token" would be visible/],
    ['PRODUCER me\ntopic: t\n{{me.key}}', /Run that block first/],
    [`-- @cluster: prod\n${blockHeader}v\n###\n${blockHeader}-- @cluster:\nv`, /for cluster "prod"/],
    [`${blockHeader}-- @messages: array\n{}`, /must be a JSON array/],
    [`${blockHeader}-- @messages: none.csv`, /none.csv does not exist/],
    [
      `${blockHeader}key: {{row.id}}\n-- @messages: lines\n{"id":1}\n{"ib":2}`,
      /^Message 2 of 2: .*Fields: ib/,
    ],
  ];
  for (const [text, reason] of invalidBlocks) {
    it(`sends nothing for ${JSON.stringify(text)}`, async () => {
      const { failure, records } = await run(text);
      assert.match(failure, reason);
      assert.deepEqual(records, []);
    });
  }

  it('does not mask a topic name that contains a secret', async () => {
    const { failure } = await run('PRODUCER\ntopic: postgres.public.orders\n{{token}}', {
      env: { token: 'postgres' },
      produce: () => Promise.reject(new Error('postgres.public.orders rejected postgres')),
    });
    assert.match(failure, /postgres\.public\.orders rejected ••••/);
  });

  it('masks the environment variables that the file reads, if they are named like a credential', async () => {
    const env = {
      DB_PASSWORD: 'open-sesame',
      REGION: 'europe-west',
      SORT_KEY: 'id',
      OTHER_TOKEN: 'rejected',
    };
    const text = `-- @var login = {{env.DB_PASSWORD}}\n${blockHeader}{{login}} {{env.REGION}} {{env.SORT_KEY}}`;
    const { failure } = await run(text, {
      env,
      produce: () => Promise.reject(new Error('rejected open-sesame europe-west id')),
    });
    assert.match(failure, /rejected •••• europe-west id/);
  });

  it('sends a secret but masks it in the output and in errors', async () => {
    const token = `hunter"${'2'.repeat(200)}`;
    const text = `${blockHeader}headers: a={{token}}\n-- @timestamp: 0\n["{{token}}"]\n###\n${blockHeader}value-format: long\n{{token}}`;
    const {
      values,
      published: [first],
      failure,
    } = await run(text, { env: { token } });
    assert.deepEqual(values, [JSON.stringify([token])]);
    assert.equal(
      first && formatPublishedMessages(first, 'utc', englishLocalizer),
      'partition 0  offset 0  1970-01-01 00:00:00.000 UTC\n    headers: a=••••\n    value: ["••••"]',
    );
    assert.match(failure, /••••/);
    assert.doesNotMatch(failure, /hunter/);
  });

  for (const rows of [
    'lines\n{"id":1}\r\n\r\n-- {"id":3}\n {"id":{{n}}}',
    'array\n[{"id":1},\n{"id":{{n}}}]',
  ]) {
    it(`sends one message per row of ${JSON.stringify(rows)}`, async () => {
      const { keys, values } = await run(
        `-- @var n = 2\n${blockHeader}key: {{row.id}}\n-- @messages: ${rows}`,
      );
      assert.deepEqual([...keys, ...values], ['1', '2', '{"id":1}', '{"id":2}']);
    });
  }

  const row = '{"id":"007","full name":"김, \\"K\\""}';
  const files = {
    'plain.csv': 'id,full name\n007,"김, ""K"""',
    'excel.CSV': '\uFEFFsep=;\r\nid; full name;\r\n007;"김, ""K""";\r\n;;\r\n',
    'unicode.tsv': Buffer.from('\uFEFFid\tfull name\r\n007\t김, "K"\r\n', 'utf16le'),
    'lines.jsonl': `\n${row}\r\n`,
    'array.json': `[\n${row}]`,
  };
  for (const [name, content] of Object.entries(files)) {
    it(`reads ${name} and sends the row if the block has no value`, async () => {
      const { keys, values } = await run(`${fromFile(name, content)}key: {{row["full name"]}}`);
      assert.deepEqual([...keys, ...values], ['김, "K"', row]);
    });
  }

  const invalidFiles: readonly (readonly [string, string, RegExp])[] = [
    ['cells.csv', '\na,b\n1,2\n1,2,3', /^cells.csv:4: Cells in this row: 3/],
    ['quote.csv', 'a\n"1', /^quote.csv:2: A quoted cell/],
    ['twice.csv', 'a,a\n1,2', /Two columns/],
    ['empty.csv', 'a,b\n', /has no rows/],
    ['cut.jsonl', '{}\n{"a":', /^cut.jsonl:2: /],
  ];
  for (const [name, content, reason] of invalidFiles) {
    it(`rejects ${name}`, async () => assert.match((await run(fromFile(name, content))).failure, reason));
  }

  it('reads no file outside the root', async () => {
    const root = join(folder, 'inner');
    mkdirSync(root);
    assert.match((await run(fromFile('outer.csv', 'a\n1'), { root })).failure, /outside the workspace/);
  });

  it('encodes rows with a schema and sends nothing if any row does not match', async () => {
    writeFileSync(join(folder, 'n.avsc'), '"int"');
    const rest = 'value-format: avro(n.avsc)\n{{row.n}}';
    assert.deepEqual((await run(fromFile('n.csv', 'n\n1\n2') + rest)).values, ['\x02', '\x04']);
    const { failure, records } = await run(fromFile('n.csv', `n\n${'1\n'.repeat(600)}1.5`) + rest);
    assert.match(failure, /^n.csv:602: /);
    assert.deepEqual(records, []);
  });

  it('reports the messages that were acknowledged in a batch that partly failed', async () => {
    const at = (offset: number) => ({ topic: 't', partition: 0, offset, inSync: 1, replicas: 1 });
    const error = new SendError(localError('NETWORK', 'Connection lost.'), undefined, [
      at(7),
      undefined,
      at(8),
    ]);
    const { published } = await run(`${blockHeader}-- @messages: lines\na\nb\nc`, {
      produce: () => Promise.reject(error),
    });
    const [result] = published;
    assert.deepEqual(result?.sent.ranges, [{ partition: 0, first: 7, last: 8, count: 2 }]);
    assert.deepEqual(
      result.messages.map(({ value, offset }) => `${value} ${offset}`),
      ['a 7', 'c 8'],
    );
    assert.equal(result.failure?.outcomes, 'Acknowledged: 2. Possibly stored: 0. Not sent: 1.');
    assert.equal(result.failure?.error?.name, 'NETWORK');
  });

  it('stops when it is cancelled and reports what was sent', async () => {
    const stop = new AbortController();
    const options = { count: 2000, signal: stop.signal, onProgress: () => stop.abort() };
    const {
      published: [first],
      records,
    } = await run(`${blockHeader}v`, options);
    assert.ok(first?.failure?.isCancelled);
    assert.deepEqual([records.length, first.sent.count, first.messages.length], [500, 500, 200]);
    assert.deepEqual(messagesStartFor(first.sent, 5), { partition: 0, offset: 0 });
  });
});
