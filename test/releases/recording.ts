/** Reads and writes `recording.txt`, which starts with `# VERSION` and looks like a terminal session. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface RecordedStep {
  readonly command: string;
  /** The standard output, followed by `[exit N]` unless the exit code is 0. */
  readonly result: string;
}

export interface Recording {
  readonly release: string;
  /** The steps of each use, by its title. */
  readonly uses: ReadonlyMap<string, readonly RecordedStep[]>;
}

const path = join(import.meta.dirname, 'recording.txt');

export function readRecording(): Recording {
  const [heading = '', ...sections] = readFileSync(path, 'utf8').split(/^## /m);
  const uses = new Map<string, readonly RecordedStep[]>();
  for (const section of sections) {
    const [title = '', ...steps] = section.split(/\n(?=\$ )/);
    uses.set(title, steps.map(parseStep));
  }
  return { release: heading.slice('# '.length).trim(), uses };
}

export function writeRecording({ release, uses }: Recording): void {
  const sections = [...uses].map(([title, steps]) => `## ${title}\n${steps.map(formatStep).join('')}`);
  writeFileSync(path, [`# ${release}\n`, ...sections].join('\n'));
}

function formatStep({ command, result }: RecordedStep): string {
  return `$ ${command.replaceAll('\n', '\n> ')}\n${result.replace(/[^\n]*\n/g, '  $&')}`;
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
