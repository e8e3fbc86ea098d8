/**
 * What completion and hover cannot read in the file, and which of it a place needs. The editor fetches only
 * that.
 */
import type { Schema } from '../../schema/schema.ts';
import type { TemplateFunctions } from '../template.ts';
import type { CursorContext } from './context.ts';

export interface FullServiceData {
  /** Milliseconds since the epoch. */
  readonly now: number;
  readonly functions: TemplateFunctions;
  readonly clusters: readonly string[];
  /** Topics, groups and subjects are of the cluster that the block runs on. */
  readonly topics: readonly TopicLayout[];
  readonly groups: readonly string[];
  readonly subjects: readonly string[];
  readonly topic: HoveredTopic;
  /** The last messages of the block's topic, the newest first. */
  readonly messages: readonly SampleMessage[];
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
export type ServiceData = { readonly [Name in keyof FullServiceData]?: FullServiceData[Name] | undefined };

export interface TopicLayout {
  readonly name: string;
  readonly partitions: number;
  readonly replicas: number;
}

export interface HoveredTopic {
  /** With its variables filled in. */
  readonly name: string;
  readonly cluster: string;
  readonly isSelected: boolean;
  /** undefined when the cluster has no such topic. */
  readonly layout: TopicLayout | undefined;
  /** Its messages and consumer groups, in the words of the tree. */
  readonly lines: readonly string[];
}

export interface SampleMessage {
  readonly key: string;
  readonly value: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
}

/** An English sentence, to be translated, and the values for its placeholders. */
export type LocalizableText = readonly [template: string, ...values: readonly (string | number)[]];

type DataKeys = readonly (keyof ServiceData)[];

const dataBySetting = new Map<string | undefined, DataKeys>([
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

export function dataNeededForCompletion({ kind, owner, location, part }: CursorContext): DataKeys {
  if (kind === 'template') return ['now', 'functions', 'environment', 'columns'];
  if (kind === 'label') return location === 'consumer' ? ['groups'] : [];
  if (kind === 'value' || owner === 'key') return /^\s*[{[]/.test(part.text) ? ['schema', 'messages'] : [];
  return dataBySetting.get(owner) ?? [];
}

export function dataNeededForHover({ kind, owner }: CursorContext): DataKeys {
  if (kind === 'template') return ['now', 'functions', 'environment'];
  return owner === 'topic' ? ['topic'] : [];
}
