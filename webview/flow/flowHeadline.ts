/** Renders the headline of the Flow view, with a list of the problems that it only counts. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { icon } from '../controls/icons.ts';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { numbers } from '../state/state.ts';
import type { Headline } from './describeFlow.ts';
import { openGroup, openMessages } from './flowActions.ts';
import { renderBreakable } from './flowTable.ts';
import type { ListedProblem } from './listProblems.ts';

const maxListedProblems = 20;

export function renderHeadline({ isWarning, lead, details, problems }: Headline): TemplateResult {
  const [worst, ...others] = problems;
  const open = worst && findAction(worst);
  const text = html`<span class="flow-lead">${renderBreakable(lead)}</span>`;
  return html`<div class="flow-headline" title=${[lead, ...details].join('\n')}>
    ${isWarning ? icon('warning', 'warn') : nothing}
    ${open === undefined ? text : html`<button type="button" class="link" @click=${open}>${text}</button>`}
    ${renderOtherProblems(others)}
  </div>`;
}

function renderOtherProblems(problems: readonly ListedProblem[]): TemplateResult | typeof nothing {
  if (problems.length === 0) return nothing;
  const count = numbers.value.count(problems.length);
  const text = problems.length === 1 ? l10n.t('and 1 more problem') : l10n.t('and {0} more problems', count);
  const items = problems.slice(0, maxListedProblems).map(renderProblem);
  const omittedCount = problems.length - items.length;
  if (omittedCount > 0) items.push(html`<p class="muted">${l10n.t('and {0} more', omittedCount)}</p>`);
  return moreMenu({ id: 'flow-problems', label: text, text, content: html`${items}` });
}

function renderProblem(problem: ListedProblem): TemplateResult {
  const { text, explanation = text } = problem;
  const onPress = findAction(problem);
  if (onPress === undefined) return html`<p title=${explanation}>${text}</p>`;
  return menuItem({ label: text, tooltip: explanation, onPress });
}

function findAction({ groupId, topic }: ListedProblem): (() => void) | undefined {
  if (groupId !== undefined) return () => openGroup(groupId, topic);
  return topic === undefined ? undefined : () => openMessages(topic);
}
