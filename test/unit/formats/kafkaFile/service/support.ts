/**
 * Helpers for the language service tests: sample data for a small shop, and texts in which `|` marks the
 * cursor.
 */
import { faker } from '@faker-js/faker/locale/en';
import { parseKafkaFile } from '../../../../../src/formats/kafkaFile/parse.ts';
import {
  type CursorContext,
  getCursorContext,
} from '../../../../../src/formats/kafkaFile/service/cursorContext.ts';
import type { ServiceData } from '../../../../../src/formats/kafkaFile/service/serviceData.ts';
import { createTemplateFunctions } from '../../../../../src/services/run/templateFunctions.ts';

export const producer = 'PRODUCER p\ntopic: orders\n';
export const consumer = 'CONSUMER g\ntopic: orders\n';
export const functions = createTemplateFunctions(faker);

const layout = { name: 'orders', partitions: 3, replicas: 2 };

export const shopData: ServiceData = {
  now: 5000,
  functions,
  clusters: ['embedded', 'prod'],
  topics: [layout],
  topic: { name: 'orders', cluster: 'prod', isSelected: true, layout, lines: ['7 messages'] },
  groups: ['billing'],
  subjects: ['orders-value'],
  files: ['order.avsc', 'order.proto', 'rows.csv'],
  columns: ['id', 'first name'],
  environment: new Map([
    ['host', 'a'],
    ['token', undefined],
  ]),
  messages: [
    {
      key: '{"shop":1}',
      value: '{"status":"PAID","items":[{"sku":"a"}]}',
      headers: [
        ['trace-id', '7'],
        ['bytes', '\0'],
      ],
    },
  ],
};

export function cursorAt(marked: string): CursorContext {
  return getCursorContext(parseKafkaFile(marked.replace('|', '')), marked.indexOf('|'));
}

/** Returns only the requested data, as the editor does. */
export function pickData(needed: readonly (keyof ServiceData)[], data = shopData): ServiceData {
  return Object.fromEntries(needed.map((name) => [name, data[name]]));
}
