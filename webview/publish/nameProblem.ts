/**
 * Renders the linter's result for the form's topic name: the problem, a suggested name split into its
 * segments, and the actions. Publishing is blocked only if Kafka itself would reject the name.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { TopicNameProblem } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { hostCan } from '../state/state.ts';
import { changeDraft, explainNaming, keepName } from './publishActions.ts';

export function renderNameProblem(name: string, problem: TopicNameProblem): TemplateResult {
  const { suggestion, placeholder, blocking, existingName } = problem;
  return html`<div class="finding ${blocking ? 'blocking' : ''}" role="group" aria-label=${l10n.t('Topic name problem')}>
    ${icon(blocking ? 'error' : 'warning', blocking ? 'bad' : 'warn')}
    <span>${problem.messages.map((message) => html`<span class="sentence">${message}</span> `)}</span>
    ${problem.segments.length === 0 ? nothing : html`<span></span>${renderSegments(problem)}`}
    <div class="acts">
      ${
        suggestion === null
          ? nothing
          : button({
              label: l10n.t('Use {0}', suggestion),
              onPress: () => useName(suggestion, placeholder),
            })
      }
      ${
        existingName === undefined
          ? nothing
          : renderLink(l10n.t('Use the existing name {0}', existingName), () => useName(existingName, null))
      }
      ${renderSettingsLink()}
      ${blocking ? nothing : renderLink(l10n.t('Keep {0}', name), () => keepName(name))}
    </div>
  </div>`;
}

/** Renders the problem on one line, for an existing topic. Kafka cannot rename a topic. */
export function renderNameHint(name: string, problem: TopicNameProblem): TemplateResult {
  const text = problem.messages.join(' ');
  return html`<div class="hint naming" role="group" aria-label=${l10n.t('Topic name problem')}>
    <span class="fact" title=${text}>${icon('warning')}<span class="cut">${text}</span></span>
    ${renderSettingsLink()}${renderLink(l10n.t('Keep name'), () => keepName(name))}
  </div>`;
}

function renderSettingsLink(): TemplateResult | typeof nothing {
  return hostCan('editorCommands') ? renderLink(l10n.t('Open naming settings'), explainNaming) : nothing;
}

/** Applies the suggestion and selects its placeholder, so that the user can type over it. */
function useName(suggestion: string, placeholder: TopicNameProblem['placeholder']): void {
  changeDraft({ topic: suggestion });
  if (placeholder === null) return;
  requestAnimationFrame(() => {
    const field = document.getElementById('topic') as HTMLInputElement | null;
    field?.focus();
    field?.setSelectionRange(placeholder.start, placeholder.end);
  });
}

function renderSegments(problem: TopicNameProblem): TemplateResult {
  const labels = { kept: l10n.t('kept'), added: l10n.t('added'), wrong: l10n.t('changed') };
  const icons = { kept: 'check', added: 'add', wrong: 'edit' } as const;
  return html`<div class="ruler" role="list" aria-label=${l10n.t('Suggested name by segment')}>
    ${problem.segments.map(
      ({ segment, text, state }, index) => html`<span class=${state} role="listitem" title=${labels[state]}>
        <span class="mono">${text}${index < problem.segments.length - 1 ? '.' : ''}</span>
        <small>${icon(icons[state])}<span class="vh">${labels[state]}</span>${segment}</small>
      </span>`,
    )}
  </div>`;
}

function renderLink(label: string, onPress: () => void): TemplateResult {
  return html`<a
    href="#"
    @click=${(event: Event) => {
      event.preventDefault();
      onPress();
    }}
    >${label}</a
  >`;
}
