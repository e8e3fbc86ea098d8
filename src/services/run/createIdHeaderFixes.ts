/** Fixes a missing header such as `correlation-id`, whose value differs for each message of a file. */
import { randomBytes, randomUUID } from 'node:crypto';
import { escapeTemplate } from '../../formats/kafkaFile/literal.ts';
import type { HeaderText } from '../../formats/kafkaFile/producerText.ts';
import type { MessageToSend } from '../../formats/messages/message.ts';
import type { ShapeFix } from '../../formats/messages/shape/compareShape.ts';
import { createId, endsWithUuid } from '../../formats/messages/shape/createId.ts';
import { isMessageId } from '../../formats/messages/shape/freshExample.ts';
import { scalarText } from '../../formats/messages/shape/keyField.ts';
import { raiseCounter } from '../../formats/messages/shape/raiseCounter.ts';
import { listShapes, listValueFields, type TopicShape } from '../../formats/messages/shape/topicShape.ts';

/** Returns undefined if the header is no ID of the message, as with `tenant-id`, or if it is not text. */
export type FindIdHeaderFix = (name: string, message: MessageToSend) => ShapeFix | undefined;

export function createIdHeaderFixes(shape: TopicShape): FindIdHeaderFix {
  const examples = listShapes(shape).map(({ example }) => ({
    headers: example.headers,
    fields: listValueFields({ value: Buffer.from(example.value) }),
  }));
  const lastIds = new Map<string, string>();
  const createNextId = ({ key, value }: HeaderText): string => {
    const last = lastIds.get(key) ?? value;
    const styled = createId(last, [], (length) => randomBytes(length).toString('hex').slice(0, length));
    let id = styled === last ? randomUUID() : styled;
    // A consumer that skips duplicates would skip the real message with the next counter value.
    if (!lastIds.has(key)) id = raiseCounter(id, []);
    lastIds.set(key, id);
    return id;
  };
  return (name, message) => {
    const example = examples.find(({ headers }) => headers.some(({ key }) => key === name));
    const header = example?.headers.findLast(({ key }) => key === name);
    if (header === undefined || header.format || !isMessageId(name)) return undefined;
    // A header that repeats a field must agree with it. Short IDs can be equal by chance.
    const repeated = example?.fields.find(
      (field) =>
        scalarText(field) === header.value && (isMessageId(field.name) || endsWithUuid(header.value)),
    );
    return {
      template: 'Add the header {0}, with an ID for each message',
      values: [name],
      apply: (text) => {
        const own = repeated && listValueFields(message).find(({ path }) => path === repeated.path);
        const id = (own && scalarText(own)) ?? createNextId(header);
        return { ...text, headers: [...text.headers, { key: name, value: escapeTemplate(id) }] };
      },
    };
  };
}
