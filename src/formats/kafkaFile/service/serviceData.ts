/**
 * The external data for completion and hover, such as topic names and schemas. The editor fetches only the
 * parts that are needed at the cursor position.
 */
import type { Schema } from '../../schema/schema.ts';
import type { TemplateFunctions } from '../template.ts';
import type { CursorContext } from './cursorContext.ts';

export interface FullServiceData {
  /** Milliseconds since the epoch. */
  readonly now: number;
  readonly functions: TemplateFunctions;
  readonly clusters: readonly string[];
  /** Topics, groups and subjects come from the cluster that the block runs on. */
  readonly topics: readonly TopicLayout[];
  readonly groups: readonly string[];
  readonly subjects: readonly string[];
  readonly topic: HoveredTopic;
  /** The latest messages of the block's topic, newest first. */
  readonly messages: readonly SampleMessage[];
  /** The key schema if the cursor is in `key:`, or else the value schema. */
  readonly schema: Pick<Schema, 'fieldsAt'>;
  /** The paths of schema and data files, relative to the `.kafka` file. */
  readonly files: readonly string[];
  /** The columns of the `@messages` file. */
  readonly columns: readonly string[];
  /** The variables of the cluster. Secrets have an undefined value. */
  readonly environment: ReadonlyMap<string, string | undefined>;
}

/** Unavailable data is omitted. */
export type ServiceData = { readonly [Name in keyof FullServiceData]?: FullServiceData[Name] | undefined };

export interface TopicLayout {
  readonly name: string;
  readonly partitions: number;
  readonly replicas: number;
}

export interface HoveredTopic {
  /** The topic name with its variables resolved. */
  readonly name: string;
  readonly cluster: string;
  readonly isSelected: boolean;
  /** Undefined if the topic does not exist in the cluster, or the user may not describe it. */
  readonly layout: TopicLayout | undefined;
  /** The text for a missing Describe permission. */
  readonly denial?: string | undefined;
  /** Descriptions of the topic's messages and consumer groups, as shown in the tree view. */
  readonly lines: readonly string[];
}

export interface SampleMessage {
  readonly key: string;
  readonly value: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
}

/** An English text to translate, followed by the values for its placeholders. */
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
