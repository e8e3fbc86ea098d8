/**
 * Under a key or value: its schema, examples of it, and what does not match it. Plain text is offered the
 * topic's schema.
 */

import { html, nothing, type TemplateResult } from 'lit-html';
import { lineNumberAt } from '../../src/base/lineIndex.ts';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { PanelStrings, SchemaStatus } from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import { icon } from '../icons.ts';
import { schemaFormatIn } from './formats.ts';
import { changeDraft } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { beforeExample, formatChange, type Side, schemaAction, schemaFacts } from './schemaState.ts';
import { selectIn } from './valueEditor.ts';

type Shown = TemplateResult | typeof nothing;

export function schemaLines(side: Side, { strings, draft, isReadOnly }: FormInput): Shown {
  const format = draft[`${side}Format`];
  const facts = schemaFacts(side);
  if (side === 'value' && draft.tombstone) return nothing;
  if (schemaFormatIn(format) === undefined) {
    return /^(string(\(utf8\))?)?$/.test(format) ? offer(side, facts, strings) : nothing;
  }
  const { resolved, failure, problems = [] } = facts ?? {};
  const label = resolved?.label ?? (draft[`${side}Schema`] || strings.selectSchema);
  const typed = beforeExample(side);
  return html`<div class="schema" role="group" aria-label=${side === 'key' ? strings.schemaOfKey : strings.schemaOfValue}>
      <button type="button" class="picker" title=${label} aria-haspopup="listbox" @click=${() => schemaAction('pick', side)}>
        <span class="cut">${label}</span>${icon('chevron-down')}
      </button>
      ${resolved ? link(resolved.detail, () => schemaAction('open', side), strings.openFormSchema) : nothing}
      <span class="examples">
        ${typed ? link(strings.undoExample, () => changeDraft({ [side]: typed })) : nothing}
        ${button({ label: strings.schemaExample, disabled: !resolved, onPress: () => schemaAction('example', side) })}
        ${button({ label: strings.randomExample, tooltip: strings.randomExampleMeans, disabled: !resolved, onPress: () => schemaAction('random', side) })}
      </span>
    </div>
    <div class="mismatches" aria-live="polite">
      ${failure ? failureLine(side, failure.message, failure.canRegister && !isReadOnly, strings) : nothing}
      ${problems.map((problem) => problemLine(side, problem, draft.value, strings))}
    </div>`;
}

function offer(side: Side, facts: SchemaStatus | undefined, strings: PanelStrings): Shown {
  if (!facts?.resolved) return nothing;
  const { label, format } = facts.resolved;
  return html`<div class="schema">
    <span class="fact warn">${icon('warning')}<span>${fillPlaceholders(strings.topicHasSchema, label)}</span></span>
    ${button({ label: fillPlaceholders(strings.useName, format), onPress: () => changeDraft(formatChange(side, format)) })}
  </div>`;
}

function failureLine(side: Side, message: string, canRegister: boolean, strings: PanelStrings): Shown {
  return html`<span class="fact bad">${icon('error')}<span>${message}
    ${canRegister ? link(strings.registerSchema, () => schemaAction('register', side)) : nothing}
    ${link(strings.checkSchemaAgain, () => schemaAction('retry', side))}</span></span>`;
}

function problemLine(
  side: Side,
  { start, end, message }: SchemaStatus['problems'][number],
  value: string,
  strings: PanelStrings,
): Shown {
  const line = lineNumberAt(value.replaceAll('\r\n', '\n'), start);
  const place =
    side === 'key'
      ? nothing
      : link(fillPlaceholders(strings.problemLine, line), () => selectIn('value', start, end));
  return html`<span class="fact bad">${icon('error')}<span>${place} ${message}</span></span>`;
}

function link(label: string, onPress: () => void, title?: string): TemplateResult {
  return html`<button type="button" class="link" title=${title ?? nothing} @click=${onPress}>${label}</button>`;
}
