/** Reads `-- @do:`, what a run does between blocks, and the durations of steps and of `@within`. */
import { parseDuration } from '../base/duration.ts';
import { pragmasAbove } from './outerPragmas.ts';
import { type KafkaFile, type Problem, problem, type Read, shifted } from './syntax.ts';

export type Step =
  | { readonly verb: 'kill' | 'stop' | 'start' | 'isolate'; readonly broker: number }
  | { readonly verb: 'slow'; readonly broker: number; readonly ms: number }
  /** undefined = all of them. */
  | { readonly verb: 'heal'; readonly broker: number | undefined }
  | { readonly verb: 'wait'; readonly ms: number };

const maxDurationMs = 24 * 3_600_000;

export function readStep(text: string): Read<Step> {
  const step = stepOf(text.split(/\s+/));
  if (step !== undefined) return { value: step };
  const template =
    '"{0}" is not a valid step. Use a step such as kill 2, stop 2, start 2, isolate 2, slow 2 200ms, heal, or wait 3s.';
  return { problem: problem('pragma', 'error', { start: 0, end: text.length }, template, text) };
}

export function stepProblems(file: KafkaFile): readonly Problem[] {
  if (!file.text.includes('@do')) return [];
  return Array.from({ length: file.blocks.length + 1 }, (_, index) => pragmasAbove(file, index))
    .flat()
    .filter(({ name }) => name.text === 'do')
    .flatMap(({ value }) => {
      const read = readStep(value.text);
      return 'problem' in read ? [shifted(read.problem, value.start)] : [];
    });
}

/** In milliseconds. */
export function readDuration(text: string): Read<number> {
  const ms = millisecondsOf(text);
  if (ms !== undefined) return { value: ms };
  const template = '"{0}" is not a valid duration. Use a value such as 500ms, 5s, or 2m (maximum 24h).';
  return { problem: problem('pragma', 'error', { start: 0, end: text.length }, template, text) };
}

function stepOf([verb, first = '', ...rest]: readonly string[]): Step | undefined {
  const broker = /^[1-9]\d?$/.test(first) ? Number(first) : undefined;
  if (verb === 'slow') {
    const ms = millisecondsOf(rest.join(' ') || '200ms');
    return broker === undefined || ms === undefined ? undefined : { verb, broker, ms };
  }
  if (rest.length > 0) return undefined;
  switch (verb) {
    case 'wait': {
      const ms = millisecondsOf(first);
      return ms === undefined ? undefined : { verb, ms };
    }
    case 'heal':
      return broker === undefined && first !== '' ? undefined : { verb, broker };
    case 'kill':
    case 'stop':
    case 'start':
    case 'isolate':
      return broker === undefined ? undefined : { verb, broker };
    default:
      return undefined;
  }
}

function millisecondsOf(text: string): number | undefined {
  const ms = parseDuration(text);
  return ms !== undefined && ms <= maxDurationMs ? ms : undefined;
}
