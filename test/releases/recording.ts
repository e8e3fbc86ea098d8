/** Reads and writes `recordings/VERSION.txt`, which looks like a terminal session. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

export interface RecordedStep {
  readonly command: string;
  /** The standard output, followed by `[exit N]` unless the exit code is 0. */
  readonly result: string;
}

/** The steps of each use, by its title. */
export type Recording = ReadonlyMap<string, readonly RecordedStep[]>;

const folder = join(import.meta.dirname, 'recordings');

/** Returns the recordings by release. */
export function readRecordings(): ReadonlyMap<string, Recording> {
  return new Map(
    readdirSync(folder).map((file) => [
      basename(file, '.txt'),
      parseRecording(readFileSync(join(folder, file), 'utf8')),
    ]),
  );
}

export function writeRecording(release: string, recording: Recording): void {
  const sections = [...recording].map(([title, steps]) => `## ${title}\n${steps.map(formatStep).join('')}`);
  writeFileSync(join(folder, `${release}.txt`), sections.join('\n'));
}

function formatStep({ command, result }: RecordedStep): string {
  return `$ ${command.replaceAll('\n', '\n> ')}\n${result.replace(/[^\n]*\n/g, '  $&')}`;
}

function parseRecording(text: string): Recording {
  const [, ...sections] = text.split(/^## /m);
  return new Map(
    sections.map((section) => {
      const [title = '', ...steps] = section.split(/\n(?=\$ )/);
      return [title, steps.map(parseStep)];
    }),
  );
}

function parseStep(text: string): RecordedStep {
  const select = (prefix: RegExp): string =>
    text
      .split('\n')
      .filter((line) => prefix.test(line))
      .map((line) => `${line.slice(2)}\n`)
      .join('');
  return { command: select(/^[$>] /).slice(0, -1), result: select(/^ {2}/) };
}
