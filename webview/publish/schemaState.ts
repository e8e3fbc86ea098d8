/** The schema status of the form's key and value, and the requests that update it. */
import { effect } from '@preact/signals-core';
import type {
  DashboardUpdate,
  Draft,
  SchemaAction,
  SchemaField,
  SchemaStatus,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { clusterLifetime } from '../page/lifetime.ts';
import { parseSchemaFormat } from './formats.ts';
import { isLarge } from './largeValue.ts';
import * as state from './publishState.ts';

export type SchemaSide = SchemaField['side'];
type BySide<T> = Readonly<Partial<Record<SchemaSide, T>>>;

const checkDebounceMs = 200;

const responses = clusterLifetime.signal<BySide<Extract<DashboardUpdate, { readonly type: 'schemaStatus' }>>>(
  {},
);

/** Returns undefined until the host has responded for the form's current schema. */
export function getSchemaStatus(side: SchemaSide): SchemaStatus | undefined {
  const response = responses.value[side];
  const field = getSchemaField(side);
  const isCurrent = (['topic', 'format', 'schema'] as const).every(
    (name) => response?.about[name] === field[name],
  );
  return isCurrent ? response?.status : undefined;
}

/** Returns the field's own format, or else the one that it gets from its topic. */
export function getFormat(side: SchemaSide): string {
  const format = state.draft.value[`${side}Format`];
  const { about, status } = responses.value[side] ?? {};
  return format === '' && about?.topic === state.draft.value.topic ? (status?.topicFormat ?? '') : format;
}

export function runSchemaAction(action: SchemaAction, side: SchemaSide): void {
  post({ type: 'schemaAction', action, field: getSchemaField(side) });
}

/**
 * Returns a draft change that sets the format and the schema together, because a schema belongs to its
 * format.
 */
export function createFormatChange(side: SchemaSide, format: string, schema?: string): Partial<Draft> {
  return { [`${side}Format`]: format, [`${side}Schema`]: schema };
}

/** Applies a schema message from the host. Returns the resulting change to the form, if any. */
export function handleSchemaMessage(message: DashboardUpdate): Partial<Draft> | undefined {
  if (message.type === 'schemaStatus')
    responses.value = { ...responses.value, [message.about.side]: message };
  if (message.type !== 'schemaPicked') return undefined;
  return createFormatChange(message.side, message.format, message.schema);
}

/**
 * Requests schema validation when the user pauses typing. If the field's format is plain text, the request
 * only checks whether the topic has a schema.
 */
export function checkWhileTyping(side: SchemaSide): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastRequestKey = '';
  effect(() => {
    const field = getSchemaField(side);
    const info = state.draftInfo.value;
    const shouldCheck =
      parseSchemaFormat(field.format) === undefined
        ? info?.topic === field.topic && info.exists
        : field.topic !== '';
    const requestKey = shouldCheck ? JSON.stringify(field) : '';
    if (requestKey === lastRequestKey) return;
    lastRequestKey = requestKey;
    clearTimeout(timer);
    if (shouldCheck) timer = setTimeout(() => post({ type: 'checkSchema', field }), checkDebounceMs);
  });
}

function getSchemaField(side: SchemaSide): SchemaField {
  const draft = state.draft.value;
  const format = draft[`${side}Format`];
  const isNull = side === 'key' ? draft.key === '' : draft.tombstone;
  const isChecked = parseSchemaFormat(getFormat(side)) !== undefined && !isNull && !isLarge(draft[side]);
  // Normalize line endings, so that problem offsets match the editor.
  const text = isChecked ? draft[side].replaceAll('\r\n', '\n') : null;
  return { side, topic: draft.topic, format, schema: draft[`${side}Schema`] ?? '', text };
}
