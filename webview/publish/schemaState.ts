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
import { schemaFormatIn } from './formats.ts';
import { isLarge } from './largeValue.ts';
import * as state from './publishState.ts';

export type Side = SchemaField['side'];
type BySide<T> = Readonly<Partial<Record<Side, T>>>;

const typingPause = 200;

const answers = signal<BySide<Extract<DashboardUpdate, { readonly type: 'schemaFacts' }>>>({});
const replaced = signal<BySide<{ readonly typed: string; readonly example: string }>>({});

/** undefined until the host has answered for the schema that the form has now. */
export function schemaFacts(side: Side): SchemaStatus | undefined {
  const answer = answers.value[side];
  const field = fieldOf(side);
  const isCurrent = (['topic', 'format', 'schema'] as const).every(
    (name) => answer?.about[name] === field[name],
  );
  return isCurrent ? answer?.facts : undefined;
}

/** What an example has taken the place of, as long as that is unchanged. */
export function beforeExample(side: Side): string | undefined {
  const last = replaced.value[side];
  return last?.example === state.draft.value[side] ? last.typed : undefined;
}

export function schemaAction(action: SchemaAction, side: Side): void {
  post({ type: 'schemaAction', action, field: fieldOf(side) });
}

/** A schema that was selected belongs to its format, and goes with it. */
export function formatChange(side: Side, format: string, schema?: string): Partial<Draft> {
  return { [`${side}Format`]: format, [`${side}Schema`]: schema };
}

/** @returns how the message changes the form, if it does */
export function takeSchemaNews(message: DashboardUpdate): Partial<Draft> | undefined {
  if (message.type === 'schemaFacts') answers.value = { ...answers.value, [message.about.side]: message };
  if (message.type === 'schemaPicked') return formatChange(message.side, message.format, message.schema);
  if (message.type !== 'schemaExample') return undefined;
  const { side, text: example } = message;
  const typed = beforeExample(side) ?? state.draft.value[side];
  replaced.value = { ...replaced.value, [side]: { typed, example } };
  return { [side]: example };
}

/** With plain text, it only asks whether an existing topic has a schema. */
export function checkWhileTyping(side: Side): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let asked = '';
  effect(() => {
    const field = fieldOf(side);
    const facts = state.facts.value;
    const isOfUse =
      schemaFormatIn(field.format) === undefined
        ? facts?.topic === field.topic && facts.exists
        : field.topic !== '';
    const question = isOfUse ? JSON.stringify(field) : '';
    if (question === asked) return;
    asked = question;
    clearTimeout(timer);
    if (isOfUse) timer = setTimeout(() => post({ type: 'checkSchema', field }), typingPause);
  });
}

function fieldOf(side: Side): SchemaField {
  const draft = state.draft.value;
  const format = draft[`${side}Format`];
  const isNull = side === 'key' ? draft.key === '' : draft.tombstone;
  const isChecked = schemaFormatIn(format) !== undefined && !isNull && !isLarge(draft[side]);
  // Places count as in the textarea.
  const text = isChecked ? draft[side].replaceAll('\r\n', '\n') : null;
  return { side, topic: draft.topic, format, schema: draft[`${side}Schema`] ?? '', text };
}
