/** Renders one message of a PRODUCER block with its variables and row values. */
import { type JsonNode, parseJson, stringNode } from '../../schema/exactJson.ts';
import type { FileRecord, ProducerPlan } from '../plan.ts';
import { encodeRecord, renderText } from '../render.ts';
import type { ValueOrProblem } from '../syntax.ts';
import { renderTemplate, type Template, tryRendering } from '../template.ts';
import type { MessageText, VariableScope } from './scope.ts';
import { bindVariables } from './substitute.ts';

/**
 * The input for one message. It is either the data of a row in a file, or a template for one line or array
 * item of the block's value.
 */
export type MessageRow = { readonly line: number; readonly data: JsonNode } | { readonly template: Template };

export interface RenderedMessage {
  readonly record: FileRecord;
  readonly text: MessageText;
}

export function renderMessage(
  plan: ProducerPlan,
  scope: VariableScope,
  row: MessageRow | undefined,
  seed: number,
  now: number,
): ValueOrProblem<RenderedMessage> {
  const { functions } = scope.variables;
  const renderField = (template: Template, data?: JsonNode): ValueOrProblem<string> => {
    const boundTemplate = bindVariables(template, { ...scope, row: data });
    if ('problem' in boundTemplate) return boundTemplate;
    if (template.calls.some(({ kind }) => kind === 'function')) functions?.seed(seed);
    return tryRendering(() => renderTemplate(boundTemplate.value, now, functions));
  };
  const rowText = row !== undefined && 'template' in row ? renderField(row.template) : undefined;
  if (rowText !== undefined && 'problem' in rowText) return rowText;
  const data =
    row !== undefined && 'data' in row
      ? row.data
      : rowText && (parseJson(rowText.value).node ?? stringNode(rowText.value));
  const text = renderText(
    plan,
    (template) => (template === plan.value && rowText) || renderField(template, data),
  );
  if ('problem' in text) return text;
  const record = encodeRecord(plan, text.value);
  return 'problem' in record ? record : { value: { record: record.value, text: text.value } };
}
