/** Remembers the form's last message of each topic, so that the user can repeat its IDs. */
import type { MessageText } from '../../../formats/kafkaFile/variables/scope.ts';
import { scalarText } from '../../../formats/messages/shape/keyField.ts';
import { removeQuotes } from '../../../formats/messages/shape/sampleKey.ts';
import { type JsonField, listValueFields } from '../../../formats/messages/shape/topicShape.ts';
import { type Draft, draftLimits, type PlacedId } from './publishRequests.ts';
import { replaceValueIds } from './replaceIds.ts';

const maxTopics = 20;

export class SentIds {
  readonly #messages = new Map<string, MessageText>();

  /** Returns the message unchanged. */
  record(topic: string, message: MessageText): MessageText {
    this.#messages.delete(topic);
    this.#messages.set(topic, message);
    for (const oldest of [...this.#messages.keys()].slice(0, -maxTopics)) this.#messages.delete(oldest);
    return message;
  }

  /** Copies the kept IDs from the last message. Copies all or none, so that a key still equals its field. */
  copyInto(draft: Draft, ids: readonly PlacedId[]): Draft {
    const sent = this.#messages.get(draft.topic);
    if (sent === undefined) return draft;
    let result = draft;
    for (const placed of ids) {
      const copied = copyId(result, placed, sent);
      if (!copied?.id || copied.id.length > draftLimits.idLength) return draft;
      const { id, change } = copied;
      const suggestedIds = result.suggestedIds?.map((other) =>
        other.field === placed.field && other.name === placed.name ? { ...other, id } : other,
      );
      result = { ...result, ...change, suggestedIds };
    }
    return result;
  }
}

function copyId(
  draft: Draft,
  { field, name, id: shownId }: PlacedId,
  sent: MessageText,
): { readonly id: string; readonly change: Partial<Draft> } | undefined {
  if (field === 'key') {
    // A key with a schema is quoted.
    const id = removeQuotes(sent.key ?? '');
    return { id, change: { key: draft.key.replace(shownId, () => id) } };
  }
  if (field === 'headers') {
    const id = sent.headers.findLast(({ key }) => key === name)?.value ?? '';
    const headers = draft.headers.map((header) =>
      header.key === name && header.value === shownId ? { ...header, value: id } : header,
    );
    return { id, change: { headers } };
  }
  const source = findField(sent.value, name);
  const target = findField(draft.value, name);
  if (source === undefined || target?.node.type !== source.node.type) return undefined;
  if (scalarText(target) !== shownId) return undefined;
  const id = scalarText(source) ?? '';
  return { id, change: { value: replaceValueIds(draft.value, [{ field, name, id: shownId, nextId: id }]) } };
}

function findField(value: string | null, path: string): JsonField | undefined {
  return listValueFields({ value: Buffer.from(value ?? '') }).find((field) => field.path === path);
}
