/**
 * What completion and hover cannot read in the file, and which of it a place needs. The editor fetches only
 * that.
 */
import type { Schema } from '../../schema/schema.ts';
import type { TemplateFunctions } from '../template.ts';
import type { Context } from './context.ts';

export interface AllFacts {
  /** Milliseconds since the epoch. */
  readonly now: number;
  readonly functions: TemplateFunctions;
  readonly clusters: readonly string[];
  /** Topics, groups and subjects are of the cluster that the block runs on. */
  readonly topics: readonly TopicShape[];
  readonly groups: readonly string[];
  readonly subjects: readonly string[];
  readonly topic: TopicState;
  /** The last messages of the block's topic, the newest first. */
  readonly messages: readonly SeenMessage[];
  /** Of the key in `key:`, else of the value. */
  readonly schema: Pick<Schema, 'fieldsAt'>;
  /** Schemas and rows, relative to the file. */
  readonly files: readonly string[];
  /** Of the file that `@messages` names. */
  readonly columns: readonly string[];
  /** The variables of the cluster. A secret has no value. */
  readonly environment: ReadonlyMap<string, string | undefined>;
}

/** What is not known is left out. */
export type Facts = { readonly [Name in keyof AllFacts]?: AllFacts[Name] | undefined };

export interface TopicShape {
  readonly name: string;
  readonly partitions: number;
  readonly replicas: number;
}

export interface TopicState {
  /** With its variables filled in. */
  readonly name: string;
  readonly cluster: string;
  readonly isSelected: boolean;
  /** undefined when the cluster has no such topic. */
  readonly shape: TopicShape | undefined;
  /** Its messages and consumer groups, in the words of the tree. */
  readonly lines: readonly string[];
}

export interface SeenMessage {
  readonly key: string;
  readonly value: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
}

/** An English sentence, to be translated, and the values for its placeholders. */
export type Sentence = readonly [template: string, ...values: readonly (string | number)[]];

type Needs = readonly (keyof Facts)[];

const ofSetting = new Map<string | undefined, Needs>([
  ['topic', ['topics']],
  ['headers', ['messages']],
  ['key-format', ['files']],
  ['value-format', ['files']],
  ['key-schema', ['files', 'subjects']],
  ['value-schema', ['files', 'subjects']],
  ['@cluster', ['clusters']],
  ['@group', ['groups']],
  ['@messages', ['files']],
  ['@expect', ['schema', 'messages']],
]);

export function neededToComplete({ kind, owner, place, part }: Context): Needs {
  if (kind === 'template') return ['now', 'functions', 'environment', 'columns'];
  if (kind === 'label') return place === 'consumer' ? ['groups'] : [];
  if (kind === 'value' || owner === 'key') return /^\s*[{[]/.test(part.text) ? ['schema', 'messages'] : [];
  return ofSetting.get(owner) ?? [];
}

export function neededToHover({ kind, owner }: Context): Needs {
  if (kind === 'template') return ['now', 'functions', 'environment'];
  return owner === 'topic' ? ['topic'] : [];
}
