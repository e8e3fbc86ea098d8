/**
 * Which values a block can name, and where they come from: `--var`, then the block, the file and the
 * environment.
 */

import type { JsonNode } from '../../schema/exactJson.ts';
import { unescapeString } from '../arguments.ts';
import { findMalformedGuard } from '../guards.ts';
import type { KafkaFile, KafkaFileProblem, PositionedBlock } from '../syntax.ts';
import type { TemplateFunctions } from '../template.ts';
import { clusterAt, definitionsAt, producerOffsetsByName, type VariableDefinition } from './definitions.ts';

/** What the blocks of one run share. */
export interface RunVariables {
  /** `--var`. */
  readonly overrides: ReadonlyMap<string, string>;
  readonly environment: ReadonlyMap<string, string>;
  /** undefined for one that has no value yet. */
  readonly secrets: ReadonlyMap<string, string | undefined>;
  /** undefined in Restricted Mode. */
  readonly processEnvironment: Readonly<Record<string, string | undefined>> | undefined;
  /** The last message of each PRODUCER block that has run, by its name. */
  readonly results: Map<string, BlockResult>;
  /** What the `@var` lines gave, by their place in the file: a variable has one value in a run. */
  readonly generated: Map<number, string>;
  /** Needed when `callsFunctions(file)`. */
  readonly functions: TemplateFunctions | undefined;
  readonly seed: number;
  /** When the run began, in milliseconds since the epoch. */
  readonly now: number;
}

/** Texts before they were encoded. */
export interface MessageText {
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: readonly { readonly key: string; readonly value: string | null }[];
}

export interface BlockResult extends MessageText {
  readonly topic: string;
  readonly partition: number;
  /** -1 with acks=0. */
  readonly offset: number;
}

export interface VariableScope {
  readonly variables: RunVariables;
  /** Those of the file, then those of the block; the last one of a name counts. */
  readonly definitions: readonly VariableDefinition[];
  readonly producers: ReadonlyMap<string, unknown>;
  /** `-- @cluster:` of the block, else of the file. */
  readonly cluster: string | undefined;
  /** Such a line is misspelt, so the block must not run. */
  readonly malformedGuard?: KafkaFileProblem | undefined;
  readonly row?: JsonNode | undefined;
}

export function scopeAt(file: KafkaFile, block: PositionedBlock, variables: RunVariables): VariableScope {
  return {
    variables,
    definitions: definitionsAt(file, block),
    producers: producerOffsetsByName(file),
    cluster: clusterAt(file, block),
    malformedGuard: findMalformedGuard(file, block),
  };
}

export const secretMask = '••••';

/** For everything that is shown or reported. */
export function maskSecrets(text: string, { secrets }: Pick<RunVariables, 'secrets'>): string {
  return [...secrets.values()]
    .flatMap((secret) => (secret ? [secret, escapeString(secret, '"'), escapeString(secret, "'")] : []))
    .sort((a, b) => b.length - a.length)
    .reduce(
      (masked, secret) =>
        maskTruncatedSecret(maskEscapedSecret(masked.replaceAll(secret, secretMask), secret), secret),
      text,
    );
}

/** Writers of JSON differ in what they escape: `=` may come back as `\u003d`, and `/` as `\/`. */
function maskEscapedSecret(text: string, secret: string): string {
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
    .join(secretMask);
}

/** Fewer characters tell nothing, and would match by chance. */
const minPrefixLength = 4;

/** An excerpt may end in the middle of a secret. */
function maskTruncatedSecret(text: string, secret: string): string {
  if (!text.includes('…')) return text;
  let masked = text;
  for (let length = secret.length - 1; length >= minPrefixLength; length -= 1) {
    masked = masked.replaceAll(`${secret.slice(0, length)}…`, `${secretMask}…`);
  }
  return masked;
}

/** A text as it stands between these quotes. */
export function escapeString(text: string, quote: string): string {
  const inside = JSON.stringify(text).slice(1, -1);
  return quote === "'" ? inside.replaceAll("'", "\\'") : inside;
}
