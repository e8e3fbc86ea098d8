/** Finds the field of the value that a topic's keys repeat. */
import { decodeUtf8 } from '../bytes.ts';
import { decodedText } from '../decoded.ts';
import type { ReceivedRecord } from '../message.ts';
import { type JsonField, type KeyField, listValueFields } from './topicShape.ts';

/**
 * Returns the field that equals the key in all messages. Among several, it prefers an ID.
 * @param exampleKey the editable text of one key
 */
export function inferKeyField(records: readonly ReceivedRecord[], exampleKey: string): KeyField | undefined {
  const withValue = records.filter(({ value }) => value !== null);
  const [first = [], ...others] = withValue.map((record) =>
    listEqualFields(listValueFields(record), keyText(record)),
  );
  const common = first.filter(({ path }) =>
    others.every((fields) => fields.some((field) => field.path === path)),
  );
  // In a single message, another field can equal the key by chance.
  const field = common.find(hasIdName) ?? (others.length > 0 ? common[0] : undefined);
  return field && { path: field.path, isQuoted: exampleKey.startsWith('"') };
}

/** Returns the text of the key for a value, or undefined if the value lacks the field. */
export function readKey(fields: readonly JsonField[], { path, isQuoted }: KeyField): string | undefined {
  const field = fields.find((candidate) => candidate.path === path);
  const key = field && scalarText(field);
  if (!key) return undefined;
  return isQuoted ? JSON.stringify(key) : key;
}

export function listEqualFields(fields: readonly JsonField[], key: string | undefined): readonly JsonField[] {
  if (!key) return [];
  return fields.filter((field) => !field.path.includes('[]') && scalarText(field) === key);
}

export function hasIdName({ name }: JsonField): boolean {
  return /id$/i.test(name);
}

export function keyText({ key, decoded }: ReceivedRecord): string | undefined {
  const json = decoded?.key?.json;
  if (json?.startsWith('"')) return JSON.parse(json);
  return decodedText(decoded?.key) ?? (key === null ? undefined : decodeUtf8(key));
}

export function scalarText({ node }: JsonField): string | undefined {
  if (node.type === 'number') return node.text;
  return node.type === 'string' ? node.value : undefined;
}
