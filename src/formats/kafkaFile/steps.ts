/** Parses `-- @do:` steps, which run between blocks, and the durations in steps and `@within`. */

import { errorMessage } from '../../base/errors.ts';
import { parseDuration } from '../../base/time/duration.ts';
import type { Fault } from '../faults/fault.ts';
import { parseFault } from '../faults/faultSyntax.ts';
import { pragmasAbove } from './outerPragmas.ts';
import {
  createProblem,
  type KafkaFile,
  type KafkaFileProblem,
  shiftProblem,
  type ValueOrProblem,
} from './syntax.ts';

export type RunStep =
  | { readonly verb: 'kill' | 'stop' | 'start' | 'isolate'; readonly broker: number }
  | { readonly verb: 'slow'; readonly broker: number; readonly ms: number }
  /** An undefined broker means all brokers. */
  | { readonly verb: 'heal'; readonly broker: number | undefined }
  | { readonly verb: 'fault'; readonly broker: number | undefined; readonly fault: Fault }
  | { readonly verb: 'failRegistry' | 'healRegistry'; readonly broker?: undefined }
  | { readonly verb: 'wait'; readonly ms: number };

const maxDurationMs = 24 * 3_600_000;

export function readStep(text: string): ValueOrProblem<RunStep> {
  const words = text.split(/\s+/);
  if (words.length === 2 && words[1] === 'registry') {
    if (words[0] === 'fault') return { value: { verb: 'failRegistry' } };
    if (words[0] === 'heal') return { value: { verb: 'healRegistry' } };
  }
  if (words[0] === 'fault') return readFaultStep(text, words.slice(1));
  const step = parseStepWords(words);
  if (step !== undefined) return { value: step };
  const template =
    '"{0}" is not a valid step. Use a step such as kill 2, stop 2, start 2, isolate 2, slow 2 200ms, heal, or wait 3s.';
  return { problem: createProblem('pragma', 'error', { start: 0, end: text.length }, template, text) };
}

export function stepProblems(file: KafkaFile): readonly KafkaFileProblem[] {
  if (!file.text.includes('@do')) return [];
  return Array.from({ length: file.blocks.length + 1 }, (_, index) => pragmasAbove(file, index))
    .flat()
    .filter(({ name }) => name.text === 'do')
    .flatMap(({ value }) => {
      const result = readStep(value.text);
      return 'problem' in result ? [shiftProblem(result.problem, value.start)] : [];
    });
}

/** Parses a duration and returns it in milliseconds. */
export function readDuration(text: string): ValueOrProblem<number> {
  const ms = parseLimitedDuration(text);
  if (ms !== undefined) return { value: ms };
  const template = '"{0}" is not a valid duration. Use a value such as 500ms, 5s, or 2m (maximum 24h).';
  return { problem: createProblem('pragma', 'error', { start: 0, end: text.length }, template, text) };
}

function readFaultStep(text: string, words: readonly string[]): ValueOrProblem<RunStep> {
  const broker = parseBroker(words[0] ?? '');
  try {
    return { value: { verb: 'fault', broker, fault: parseFault(words.slice(broker === undefined ? 0 : 1)) } };
  } catch (error) {
    const span = { start: 0, end: text.length };
    return {
      problem: createProblem('pragma', 'error', span, 'The fault is not valid: {0}', errorMessage(error)),
    };
  }
}

function parseBroker(word: string): number | undefined {
  return /^[1-9]\d?$/.test(word) ? Number(word) : undefined;
}

function parseStepWords([verb, first = '', ...rest]: readonly string[]): RunStep | undefined {
  const broker = parseBroker(first);
  if (verb === 'slow') {
    const ms = parseLimitedDuration(rest.join(' ') || '200ms');
    return broker === undefined || ms === undefined ? undefined : { verb, broker, ms };
  }
  if (rest.length > 0) return undefined;
  switch (verb) {
    case 'wait': {
      const ms = parseLimitedDuration(first);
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

function parseLimitedDuration(text: string): number | undefined {
  const ms = parseDuration(text);
  return ms !== undefined && ms <= maxDurationMs ? ms : undefined;
}
