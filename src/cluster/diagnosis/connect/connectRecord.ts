/** Decodes the records of Connect's internal topics, whose keys are text and whose values are JSON. */
import { isObject } from '../../../base/json/isObject.ts';
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import type { SampledMessage } from '../clusterState.ts';

export type ConnectRecord = Pick<SampledMessage, 'key' | 'value'>;

export type StatusKey = { readonly connector: string } & (
  | { readonly kind: 'connector' }
  | { readonly kind: 'task'; readonly task: number }
  | { readonly kind: 'topic'; readonly topic: string }
);

const maxKeyBytes = 1_024;
/** The default `max.request.size` of a worker's producers. */
const maxJsonBytes = 1024 * 1024;
const decoder = new TextDecoder();

/** Returns an empty string if the key is missing or too long. */
export function readKeyText({ key }: ConnectRecord): string {
  return key === null || key.length > maxKeyBytes ? '' : decoder.decode(key);
}

/** Returns undefined if the bytes are missing, too long or not JSON. */
export function readJsonBytes(bytes: Uint8Array | null): unknown {
  if (bytes === null || bytes.length > maxJsonBytes) return undefined;
  return tryParseJson(decoder.decode(bytes));
}

/** Returns no fields if the value is not a JSON object. */
export function readValueFields({ value }: ConnectRecord): Readonly<Record<string, unknown>> {
  const json = readJsonBytes(value);
  return isObject(json) ? json : {};
}

export function parseStatusKey(key: string): StatusKey | undefined {
  const connector = /^status-connector-(.+)$/.exec(key)?.[1];
  if (connector !== undefined) return { kind: 'connector', connector };

  const [, taskOwner, task] = /^status-task-(.+)-(\d{1,9})$/.exec(key) ?? [];
  if (taskOwner !== undefined) return { kind: 'task', connector: taskOwner, task: Number(task) };

  const [, topic = '', topicUser] = /^status-topic-([^:]+):connector-(.+)$/.exec(key) ?? [];
  return topicUser === undefined ? undefined : { kind: 'topic', connector: topicUser, topic };
}
