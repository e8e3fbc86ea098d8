/**
 * Renders the schema of a key or value, its example buttons, and validation problems. For plain text, it
 * suggests the topic's schema.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { lineNumberAt } from '../../src/base/text/lineIndex.ts';
import type { SchemaStatus } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button, linkButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { hostCan } from '../state/state.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { getWarnings } from './adviceState.ts';
import { parseSchemaFormat } from './formats.ts';
import { changeDraft } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import {
  createFormatChange,
  getFormat,
  getSchemaStatus,
  runSchemaAction,
  type SchemaSide,
} from './schemaState.ts';
import { withValueEditor } from './valueEditor.ts';

type Rendered = TemplateResult | typeof nothing;

export function renderSchemaSection(side: SchemaSide, { draft }: FormInput): Rendered {
  const format = getFormat(side);
  const status = getSchemaStatus(side);
  if (side === 'value' && draft.tombstone) return nothing;
  if (side === 'key' && draft.key === '' && draft.keyFormat === '') return nothing;
  if (parseSchemaFormat(format) === undefined) {
    return /^(string(\(utf8\))?)?$/.test(format) ? renderSuggestion(side, status) : nothing;
  }
  const { resolved, failure, problems = [] } = status ?? {};
  const label = resolved?.label ?? (draft[`${side}Schema`] || l10n.t('Select a schema'));
  return html`<div class="schema" role="group" aria-label=${side === 'key' ? l10n.t('Key schema') : l10n.t('Value schema')}>
      <button type="button" class="picker" title=${label} aria-haspopup="listbox" @click=${() => runSchemaAction('pick', side)}>
        <span class="cut">${label}</span>${icon('chevron-down')}
      </button>
      ${resolved ? renderSchemaDetail(resolved.detail, side) : nothing}
      <span class="examples">
        ${button({ label: l10n.t('Example'), disabled: !resolved, onPress: () => runSchemaAction('example', side) })}
        ${button({ label: l10n.t('Random data'), tooltip: l10n.t('An example with templates for fields such as id, email, and createdAt'), disabled: !resolved, onPress: () => runSchemaAction('random', side) })}
      </span>
    </div>
    <div class="mismatches" aria-live="polite">
      ${failure ? renderFailure(side, failure.message, failure.canRegister) : nothing}
      ${problems.map((problem) => renderProblem(side, problem, draft.value))}
    </div>`;
}

function renderSuggestion(side: SchemaSide, status: SchemaStatus | undefined): Rendered {
  if (status?.conflict && status.failure)
    return html`<div class="schema">
      ${renderFailure(side, status.failure.message, false)}
      ${status.conflict.offersSchema ? button({ label: l10n.t('Select a schema'), onPress: () => runSchemaAction('pick', side) }) : nothing}
      ${status.conflict.offersText ? button({ label: l10n.t('Use plain text'), onPress: () => changeDraft(createFormatChange(side, 'string')) }) : nothing}
    </div>`;
  // A warning about this field already offers the format of the topic's messages.
  if (!status?.resolved || getWarnings(side).some(({ fix }) => fix?.change[`${side}Format`])) return nothing;
  const { label, format } = status.resolved;
  return html`<div class="schema">
    <span class="fact warn">${icon('warning')}<span>${l10n.t('Plain text is not encoded with the schema of this topic ({0}).', label)}</span></span>
    ${button({ label: l10n.t('Use {0}', format), onPress: () => changeDraft(createFormatChange(side, '')) })}
  </div>`;
}

function renderFailure(side: SchemaSide, message: string, canRegister: boolean): Rendered {
  return html`<span class="fact bad">${icon('error')}<span>${message}
    ${canRegister ? linkButton(disableIfReadOnly({ label: l10n.t('Register'), onPress: () => runSchemaAction('register', side) })) : nothing}
    ${linkButton({ label: l10n.t('Check again'), onPress: () => runSchemaAction('retry', side) })}</span></span>`;
}

function renderProblem(
  side: SchemaSide,
  { start, end, message }: SchemaStatus['problems'][number],
  value: string,
): Rendered {
  const line = lineNumberAt(value.replaceAll('\r\n', '\n'), start);
  const select = (): void => withValueEditor((editor) => editor.select(start, end));
  const lineLink =
    side === 'key' ? nothing : linkButton({ label: l10n.t('Line {0}', line), onPress: select });
  return html`<span class="fact bad">${icon('error')}<span>${lineLink} ${message}</span></span>`;
}

function renderSchemaDetail(detail: string, side: SchemaSide): TemplateResult {
  if (!hostCan('openCode')) return html`<span class="cut muted" title=${detail}>${detail}</span>`;
  return linkButton({
    label: detail,
    tooltip: l10n.t('Open schema'),
    onPress: () => runSchemaAction('open', side),
  });
}
