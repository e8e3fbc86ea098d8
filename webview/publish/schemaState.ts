/** What the host says of the schemas of key and value, and when it is asked. */
import { effect, signal } from '@preact/signals-core';
import type {
  DashboardUpdate,
  Draft,
  SchemaAction,
  SchemaField,
  SchemaStatus,
} from '../../src/dashboard/dashboardProtocol.ts';
import { post } from '../host.ts';
import { parseSchemaFormat } from './formats.ts';
import { isLarge } from './largeValue.ts';
import * as state from './publishState.ts';

export type Side = SchemaField['side'];
type BySide<T> = Readonly<Partial<Record<Side, T>>>;

const checkDebounceMs = 200;

const responses = signal<BySide<Extract<DashboardUpdate, { readonly type: 'schemaFacts' }>>>({});
const replacedTexts = signal<BySide<{ readonly typed: string; readonly example: string }>>({});

/** undefined until the host has answered for the schema that the form has now. */
export function getSchemaStatus(side: Side): SchemaStatus | undefined {
  const response = responses.value[side];
  const field = getSchemaField(side);
  const isCurrent = (['topic', 'format', 'schema'] as const).every(
    (name) => response?.about[name] === field[name],
  );
  return isCurrent ? response?.facts : undefined;
}

/** What an example has taken the place of, as long as that is unchanged. */
export function getTextBeforeExample(side: Side): string | undefined {
  const last = replacedTexts.value[side];
  return last?.example === state.draft.value[side] ? last.typed : undefined;
}

export function runSchemaAction(action: SchemaAction, side: Side): void {
  post({ type: 'schemaAction', action, field: getSchemaField(side) });
}

/** A schema that was selected belongs to its format, and goes with it. */
export function createFormatChange(side: Side, format: string, schema?: string): Partial<Draft> {
  return { [`${side}Format`]: format, [`${side}Schema`]: schema };
}

/** @returns how the message changes the form, if it does */
export function handleSchemaMessage(message: DashboardUpdate): Partial<Draft> | undefined {
  if (message.type === 'schemaFacts') responses.value = { ...responses.value, [message.about.side]: message };
  if (message.type === 'schemaPicked')
    return createFormatChange(message.side, message.format, message.schema);
  if (message.type !== 'schemaExample') return undefined;
  const { side, text: example } = message;
  const typed = getTextBeforeExample(side) ?? state.draft.value[side];
  replacedTexts.value = { ...replacedTexts.value, [side]: { typed, example } };
  return { [side]: example };
}

/** With plain text, it only asks whether an existing topic has a schema. */
export function checkWhileTyping(side: Side): void {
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

function getSchemaField(side: Side): SchemaField {
  const draft = state.draft.value;
  const format = draft[`${side}Format`];
  const isNull = side === 'key' ? draft.key === '' : draft.tombstone;
  const isChecked = parseSchemaFormat(format) !== undefined && !isNull && !isLarge(draft[side]);
  // Places count as in the textarea.
  const text = isChecked ? draft[side].replaceAll('\r\n', '\n') : null;
  return { side, topic: draft.topic, format, schema: draft[`${side}Schema`] ?? '', text };
}
