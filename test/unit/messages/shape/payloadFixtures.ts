/** Builds declared payloads, and renders their samples. */
import assert from 'node:assert/strict';
import { faker } from '@faker-js/faker/locale/en';
import { checkMessage } from '../../../../src/messages/shape/checkMessage.ts';
import type {
  DeclaredPayload,
  PayloadSchema,
  TopicPayloads,
} from '../../../../src/messages/shape/declaredPayload.ts';
import { listMessageTypes } from '../../../../src/messages/shape/messageTypes.ts';
import { createPayloadSample, renderSample } from '../../../../src/messages/shape/payloadSample.ts';
import { createTemplateFunctions } from '../../../../src/run/templateFunctions.ts';

const functions = createTemplateFunctions(faker);
const now = Date.UTC(2026, 2, 4, 15, 6, 7);

export const text: PayloadSchema = { type: 'string' };
export const integer: PayloadSchema = { type: 'integer' };

export function object(
  title: string,
  properties: Record<string, PayloadSchema>,
  required: string[] = [],
): PayloadSchema {
  return { type: 'object', title, properties, required, additionalProperties: false };
}

export function listener(
  path: string,
  value: PayloadSchema | undefined,
  rest: Partial<DeclaredPayload> = {},
): DeclaredPayload {
  const absent = { declaration: undefined, key: undefined, typeId: undefined, gaps: [], headers: [] };
  return {
    role: 'reads',
    site: { path, line: 3 },
    typeName: value?.title ?? 'Other',
    value,
    ...absent,
    ...rest,
  };
}

export function sample(payloads: readonly DeclaredPayload[], seed = 1, preferredPath?: string) {
  const preferred = preferredPath === undefined ? undefined : { path: preferredPath, line: 2 };
  const found = { payloads, useCount: payloads.length, unreadCount: 0 };
  const created = createPayloadSample('orders', found, { now, preferred });
  const message = renderSample(created.fields, seed, now, functions);
  const key = message.key && Buffer.from(message.key).toString();
  return { ...created, message, key, value: JSON.parse(Buffer.from(message.value ?? []).toString()) };
}

export function assertSamplesHaveNoWarnings(topic: string, found: TopicPayloads): void {
  for (const type of listMessageTypes(found, undefined)) {
    const { fields, noted } = createPayloadSample(topic, found, { now, type });
    const warnings = checkMessage(renderSample(fields, 1, now, functions), undefined, found.payloads, noted);
    assert.equal(warnings.length, 0, `The sample of ${type.name}: ${JSON.stringify([fields, warnings])}`);
  }
}
