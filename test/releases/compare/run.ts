/**
 * `node test/releases/compare/run.ts FOLDER` publishes the same generated situations with the release that is
 * built in FOLDER and with this build. It prints each difference in the stored messages or in the success.
 */
import { isUtf8 } from 'node:buffer';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import '../../kafkaJsWarning.ts';
import type { StoredRecord } from '../../../src/formats/messages/message.ts';
import { type Build, startBuild } from './build.ts';
import { frontEnds, type Outcome } from './frontEnds.ts';
import { generateSituations, type Situation } from './situations.ts';
import { prepareTopic } from './topics.ts';

interface Result extends Outcome {
  /** One line for each message that was published. */
  readonly messages: readonly string[];
}

const maxLineLength = 300;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '400' },
    only: { type: 'string' },
  },
});
const [release] = positionals;
if (release === undefined) {
  process.stderr.write(
    'Usage: node test/releases/compare/run.ts FOLDER [--seed 1] [--count 400] [--only 7,12]\n',
  );
  process.exit(2);
}

const folder = mkdtempSync(join(tmpdir(), 'eddy-compare-'));
const cleanups: (() => unknown)[] = [() => rmSync(folder, { recursive: true })];
try {
  const oldBuild = await startBuild(release, join(folder, 'old'), cleanups);
  const newBuild = await startBuild(join(import.meta.dirname, '../../..'), join(folder, 'new'), cleanups);
  await compareBuilds(oldBuild, newBuild);
} finally {
  for (const cleanup of cleanups.toReversed()) await cleanup();
}

async function compareBuilds(oldBuild: Build, newBuild: Build): Promise<void> {
  const numbersByVerdict = new Map<string, number[]>();
  const selected = options.only?.split(',').map(Number);
  const situations = await generateSituations(Number(options.seed), Number(options.count));
  for (const [number, situation] of situations.entries()) {
    if (selected?.includes(number) === false) continue;
    const topic = `items${number}`;
    const [before, after] = await Promise.all([
      publish(oldBuild, topic, situation),
      publish(newBuild, topic, situation),
    ]);
    const verdict = compareResults(before, after);
    numbersByVerdict.set(verdict, [...(numbersByVerdict.get(verdict) ?? []), number]);
    if (verdict.startsWith('equal') && selected === undefined) continue;
    const { frontEnd, input, topic: topicPlan } = situation;
    print(
      `#${number} ${verdict}: ${frontEnd}`,
      `  input ${formatPlan(input)}`,
      `  topic ${formatPlan(topicPlan)}`,
    );
    print(...formatResult('old', before, after), ...formatResult('new', after, before), '');
  }
  for (const [verdict, numbers] of [...numbersByVerdict].sort())
    print(`${verdict}: ${numbers.length}${verdict.startsWith('equal') ? '' : ` (${numbers.join()})`}`);
}

async function publish(build: Build, topic: string, situation: Situation): Promise<Result> {
  const { client } = build;
  await prepareTopic(build, topic, situation.topic);
  const starts = await client.offsets([topic]);
  const outcome = await frontEnds[situation.frontEnd](build, topic, situation.input);
  const ranges = (await client.offsets([topic])).map(({ partition, high }) => {
    const start = starts.find((offsets) => offsets.partition === partition)?.high ?? 0;
    return { topic, partition, offset: start, until: high };
  });
  const batches: (readonly StoredRecord[])[] = [];
  const errors: Error[] = [];
  const reading = await client.read(
    { ranges },
    { onRecords: (records) => void batches.push(records), onError: (error) => errors.push(error) },
  );
  await reading.done;
  if (errors.length > 0) throw errors[0];
  const records = batches.flat().sort((left, right) => left.partition - right.partition);
  if (ranges.length === 1) return { ...outcome, messages: records.map((record) => formatRecord(record, 0)) };
  // A message without a key goes to a random partition.
  const keyed = records
    .filter(({ key }) => key !== null)
    .map((record) => formatRecord(record, record.partition));
  const keyless = records.filter(({ key }) => key === null).map((record) => formatRecord(record, 'any'));
  return { ...outcome, messages: [...keyed, ...keyless.sort()] };
}

function compareResults(before: Result, after: Result): string {
  if (before.isSuccess !== after.isSuccess)
    return after.isSuccess ? 'only the old build stops' : 'only the new build stops';
  if (before.messages.join('\n') !== after.messages.join('\n')) return 'other messages';
  return after.isSuccess ? 'equal messages' : 'equal, both stop';
}

function formatRecord({ key, value, headers }: StoredRecord, partition: number | 'any'): string {
  const headerTexts = headers.map((header) => ` ${header.key}=${formatBytes(header.value)}`);
  return `partition ${partition}: ${formatBytes(key)} ${formatBytes(value)}${headerTexts.join('')}`;
}

/** Different bytes have different texts. */
function formatBytes(bytes: Uint8Array | null): string {
  if (bytes === null) return 'null';
  const buffer = Buffer.from(bytes);
  if (isUtf8(buffer) && !buffer.includes(0)) return JSON.stringify(buffer.toString());
  const toEscape = (character: string): string => `\\x${Buffer.from(character, 'latin1').toString('hex')}`;
  return `<${buffer.toString('latin1').replace(/[^ -[\]-~]/g, toEscape)}>`;
}

/** Shows the first message that the other result does not have at the same position. */
function formatResult(
  name: string,
  { isSuccess, output, messages }: Result,
  other: Result,
): readonly string[] {
  const different = messages.find((message, index) => message !== other.messages[index]) ?? messages[0];
  const details = [different ?? '', ...output.split('\n').slice(0, 4)].filter((line) => line.trim() !== '');
  const heading = `  ${name} ${isSuccess ? 'succeeds' : 'stops'}, messages: ${messages.length}`;
  return [heading, ...details.map((line) => `    ${line.slice(0, maxLineLength)}`)];
}

function formatPlan(plan: object): string {
  const entries = Object.entries(plan).filter(([, value]) => value !== false);
  return entries.map(([name, value]) => `${name}=${JSON.stringify(value).replaceAll('"', '')}`).join(' ');
}

function print(...lines: readonly string[]): void {
  process.stdout.write(`${lines.join('\n')}\n`);
}
