/**
 * Parses and writes golden transcripts, which consist of comments, commands and each command's indented
 * output. It does not interpret the commands.
 */

export type TranscriptLine =
  { readonly kind: 'text'; readonly text: string } | { readonly kind: 'command'; readonly text: string };

const indent = '    ';

/** Returns the comments, blank lines and commands, without the recorded output. */
export function parseTranscript(source: string): readonly TranscriptLine[] {
  return source
    .split('\n')
    .filter((line) => !line.startsWith(indent))
    .map((text) => ({ kind: text.trim() === '' || text.startsWith('#') ? 'text' : 'command', text }));
}

/**
 * Returns the transcript with each command's current output.
 * @param run Runs a command and returns its output lines.
 */
export function writeTranscript(
  lines: readonly TranscriptLine[],
  run: (command: string) => readonly string[],
): string {
  return lines
    .flatMap(({ kind, text }) =>
      kind === 'text' ? [text] : [text, ...run(text).map((line) => `${indent}${line}`)],
    )
    .join('\n');
}

/** A parsed command with its arguments and `name=value` options. */
export interface ScenarioCommand {
  readonly verb: string;
  readonly words: readonly string[];
  readonly options: ReadonlyMap<string, string>;
}

export function parseCommand(text: string): ScenarioCommand {
  const [verb = '', ...rest] = text.trim().split(/\s+/);
  const options = rest.filter((word) => word.includes('=')).map((word) => splitOption(word));
  return { verb, words: rest.filter((word) => !word.includes('=')), options: new Map(options) };
}

function splitOption(word: string): [string, string] {
  const separator = word.indexOf('=');
  return [word.slice(0, separator), word.slice(separator + 1)];
}

/** Parses a duration such as `500ms` or `2s` into milliseconds. */
export function parseDuration(text: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?)(ms|s|h|d)$/.exec(text) ?? [];
  if (number === undefined) throw new Error(`"${text}" is not a duration: 500ms, 2s, 1h, 7d`);
  return Number(number) * { ms: 1, s: 1_000, h: 3_600_000, d: 86_400_000 }[unit as 'ms' | 's' | 'h' | 'd'];
}

/** Parses a name such as `orders-0` into topic and partition. */
export function parsePartition(text: string | undefined): {
  readonly topic: string;
  readonly partition: number;
} {
  const [, topic, partition] = /^(.+)-(\d+)$/.exec(text ?? '') ?? [];
  if (topic === undefined) throw new Error(`"${text}" is not a partition: orders-0`);
  return { topic, partition: Number(partition) };
}
