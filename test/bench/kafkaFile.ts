/**
 * Measures the cost of a keystroke in a large `.kafka` file: the first parse, and an edit in the middle. Each
 * kind of file is measured at 0.5 MB and at 5 MB, so linear growth shows as a factor of 10 and quadratic
 * growth as 100.
 */
import { findFileProblems } from '../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../src/formats/kafkaFile/parse.ts';
import { getCompletions } from '../../src/formats/kafkaFile/service/complete.ts';
import { getCursorContext } from '../../src/formats/kafkaFile/service/cursorContext.ts';
import { shopData } from '../unit/formats/kafkaFile/service/support.ts';
import { options } from './options.ts';
import { median, milliseconds, printGrowthRow, printHeading, printRow } from './resultTable.ts';

const megabyte = 1_000_000;
const smallBytes = megabyte / 2;
const rounds = options.rounds ?? 5;

const head = 'PRODUCER\ntopic: orders\n';
const json = '{ "id": "{{string.uuid}}", "customer": { "name": "Kim", "at": { "x": 1 } } }';

/** Each kind of file has a start, and a part that is repeated until the file is long enough. */
const kinds: Readonly<Record<string, readonly [start: string, repeated: string]>> = {
  'many small blocks': ['', `${head}key: a\n${json}\n\n###\n\n`],
  'many consumers without ###': ['', 'CONSUMER billing\ntopic: orders\nfrom: earliest\n'],
  'one value of many lines': [head, `${json},\n`],
  'one value on one line': [head, `${json},`],
  'one value of closing braces': [head, '}}'],
  'one value of opening braces': [head, '{{a.b('],
  'one value of prose': [head, 'topic words that say nothing, '],
  'comments in a block': [head, '-- a comment that explains something\n'],
  'comments outside of blocks': ['', '-- a comment about a topic: none\n'],
  'properties of one block': ['CONSUMER billing\n', 'topic: orders\n'],
  'one line of headers': [`${head}headers: `, 'source=web, traceId={{string.uuid}}, '],
  'mistyped properties': [head, 'Key: a\n'],
  'blocks that lack ###': [head, `{}\n${head}`],
};

printHeading('Parsing 5,000 lines and completing at their end', 'first', 'median');
const precedingText = `${head}headers: source=web\n${json}\n###\n`.repeat(1000) + head;
for (const typed of ['ke', 'topic: ', 'headers: ', '{ "customer": { "', 'key: {{']) {
  const text = precedingText + typed;
  const run = () => getCompletions(getCursorContext(parseKafkaFile(text), text.length), shopData);
  const times = Array.from({ length: rounds }, () => measureCpuTime(run).milliseconds);
  printRow(typed, milliseconds(times[0] ?? 0), milliseconds(median(times)));
}

printHeading('CPU time for .kafka files', '0.5 MB', '5 MB', 'growth');
for (const [name, [start, repeated]] of Object.entries(kinds)) {
  const [small, large] = [smallBytes, smallBytes * 10].map((size) =>
    measure(start + repeated.repeat(Math.ceil(size / repeated.length))),
  );
  if (small === undefined || large === undefined) continue;
  printGrowthRow(name, small.first, large.first);
  printGrowthRow('  an edit in the middle', small.edit, large.edit);
}

function measure(text: string): { readonly first: number; readonly edit: number } {
  const middle = Math.floor(text.length / 2);
  const first: number[] = [];
  const edit: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const opened = measureCpuTime(() => parseAndCheck(text));
    first.push(opened.milliseconds);
    const edited = `${text.slice(0, middle)}x${text.slice(middle)}`;
    edit.push(measureCpuTime(() => parseAndCheck(edited, opened.result)).milliseconds);
  }
  return { first: median(first), edit: median(edit) };
}

function parseAndCheck(
  text: string,
  previous?: ReturnType<typeof parseKafkaFile>,
): ReturnType<typeof parseKafkaFile> {
  const file = parseKafkaFile(text, previous);
  findFileProblems(file);
  return file;
}

function measureCpuTime<Result>(run: () => Result): {
  readonly result: Result;
  readonly milliseconds: number;
} {
  const startMs = threadCpuTimeMs();
  const result = run();
  return { result, milliseconds: threadCpuTimeMs() - startMs };
}

/** Returns the CPU time of this thread only, because other threads may be busy. */
function threadCpuTimeMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
