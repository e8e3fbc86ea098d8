/**
 * The variables that a block can use. In order of precedence, they come from `--var`, the block, the file and
 * the environment.
 */

import type { JsonNode } from '../../schema/exactJson.ts';
import { unescapeString } from '../arguments.ts';
import { findCutValue } from '../findCutValue.ts';
import { findMergeConflicts, findOverlappingConflict } from '../findMergeConflicts.ts';
import { findMalformedGuard } from '../guards.ts';
import { type KafkaFile, type KafkaFileProblem, type PositionedBlock, shiftProblem } from '../syntax.ts';
import type { TemplateFunctions } from '../template.ts';
import {
  clusterAt,
  definitionsAt,
  producerBlockStartsByName,
  type VariableDefinition,
} from './definitions.ts';

/** The state that all blocks of a run share. */
export interface RunVariables {
  /** The values from `--var`. */
  readonly overrides: ReadonlyMap<string, string>;
  readonly environment: ReadonlyMap<string, string>;
  /** The declared secrets and the credentials of `{{env.NAME}}`. One without a value maps to undefined. */
  readonly secrets: ReadonlyMap<string, string | undefined>;
  /** The names of the topics that the blocks have used. They are not masked. */
  readonly names: Set<string>;
  /** Undefined in Restricted Mode. */
  readonly processEnvironment: Readonly<Record<string, string | undefined>> | undefined;
  /** The last message of each PRODUCER block that has run, by block name. */
  readonly results: Map<string, BlockResult>;
  /** The evaluated `@var` definitions by file offset. A variable keeps its value for the whole run. */
  readonly generated: Map<number, string>;
  /** Required if `callsFunctions(file)` is true. */
  readonly functions: TemplateFunctions | undefined;
  readonly seed: number;
  /** The start time of the run, in milliseconds since the epoch. */
  readonly now: number;
}

/** The text of a message before encoding. */
export interface MessageText {
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: readonly { readonly key: string; readonly value: string | null }[];
}

export interface BlockResult extends MessageText {
  readonly topic: string;
  readonly partition: number;
  /** The offset, or -1 with acks=0. */
  readonly offset: number;
}

export interface VariableScope {
  readonly variables: RunVariables;
  /** The definitions of the file, followed by those of the block. The last definition of a name wins. */
  readonly definitions: readonly VariableDefinition[];
  readonly producers: ReadonlyMap<string, unknown>;
  /** The `-- @cluster:` value of the block, or else of the file. */
  readonly cluster: string | undefined;
  /** A problem that only the whole file shows, and that prevents the block from running. */
  readonly blocker?: KafkaFileProblem | undefined;
  readonly row?: JsonNode | undefined;
  /** The number of variables that are being evaluated. */
  readonly depth?: number;
}

export function createBlockScope(
  file: KafkaFile,
  block: PositionedBlock,
  variables: RunVariables,
): VariableScope {
  return {
    variables,
    definitions: definitionsAt(file, block),
    producers: producerBlockStartsByName(file),
    cluster: clusterAt(file, block),
    blocker: findMalformedGuard(file, block) ?? findDamage(file, block),
  };
}

const conflictCache = new WeakMap<KafkaFile, readonly KafkaFileProblem[]>();

/** Offsets are relative to the block. */
function findDamage(file: KafkaFile, block: PositionedBlock): KafkaFileProblem | undefined {
  const conflicts = conflictCache.get(file) ?? findMergeConflicts(file.text);
  conflictCache.set(file, conflicts);
  const problem = findOverlappingConflict(conflicts, block) ?? findCutValue(file, block);
  return problem && shiftProblem(problem, -block.start);
}

export const secretMask = '••••';

/**
 * Masks all secrets in a text. Apply it to everything that is displayed or reported. A name that contains a
 * secret stays intact. Masking would make `postgres.public.orders` unusable, and would reveal the password.
 */
export function maskSecrets(
  text: string,
  { secrets, names = [] }: Pick<RunVariables, 'secrets'> & { readonly names?: Iterable<string> },
  mask = secretMask,
): string {
  const values = [...secrets.values()]
    .flatMap((secret) => (secret ? [secret, escapeString(secret, '"'), escapeString(secret, "'")] : []))
    .sort((a, b) => b.length - a.length);
  const maskPart = (part: string): string =>
    values.reduce(
      (masked, secret) =>
        maskTruncatedSecret(maskEscapedSecret(masked.replaceAll(secret, mask), secret, mask), secret, mask),
      part,
    );
  const maskedText = maskPart(text);
  if (maskedText === text) return text;
  // A name that is part of a secret is masked. Otherwise the rest of that secret would not be found.
  const intactNames = [...names]
    .filter((name) => text.includes(name) && maskPart(name) !== name)
    .filter((name) => !values.some((secret) => secret.includes(name)))
    .sort((a, b) => b.length - a.length);
  if (intactNames.length === 0) return maskedText;
  const pattern = intactNames.map((name) => name.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|');
  return text
    .split(new RegExp(`(${pattern})`))
    .map((part, index) => (index % 2 === 1 ? part : maskPart(part)))
    .join('');
}

/**
 * Masks a secret regardless of its escaping. JSON writers differ: `=` may appear as `\u003d`, and `/` as
 * `\/`.
 */
function maskEscapedSecret(text: string, secret: string, mask: string): string {
  if (!text.includes('\\')) return text;
  const parts = unescapeString(text.replace(/\\+/g, '\\')).split(secret);
  if (parts.length === 1) return text;
  const characters = text.match(/\\+(?:u[\da-fA-F]{4}|[^\\])?|./gs) ?? [];
  let next = 0;
  return parts
    .map(({ length }) => {
      const start = next;
      next += length + secret.length;
      return characters.slice(start, start + length).join('');
    })
    .join(mask);
}

/**
 * The minimum length of a secret's prefix that is masked. A shorter prefix reveals nothing, and could match
 * other text by chance.
 */
const minPrefixLength = 4;

/** Masks a secret that was cut off by truncation, so that only its first characters appear before "…". */
function maskTruncatedSecret(text: string, secret: string, mask: string): string {
  if (!text.includes('…')) return text;
  let masked = text;
  for (let length = secret.length - 1; length >= minPrefixLength; length -= 1) {
    masked = masked.replaceAll(`${secret.slice(0, length)}…`, `${mask}…`);
  }
  return masked;
}

/** Escapes a text for use between the given quotes. */
export function escapeString(text: string, quote: string): string {
  const inside = JSON.stringify(text).slice(1, -1);
  return quote === "'" ? inside.replaceAll("'", "\\'") : inside;
}
