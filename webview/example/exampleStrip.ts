/**
 * Renders the example's status strip, a bar that appears above every view while the example exists. It shows
 * the example's status, its controls, and suggested next steps.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, ExampleAction, ExampleView } from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { button } from '../controls.ts';
import { post } from '../host.ts';
import { icon } from '../icons.ts';
import { getPracticeCount, setPracticeConsumers } from '../practice/practiceActions.ts';
import { maxConsumers } from '../practice/practiceBar.ts';
import { example } from './exampleState.ts';

export function renderExampleStrip(strings: DashboardStrings): TemplateResult | typeof nothing {
  const status = example.value;
  if (status === null) return nothing;
  return html`<section class="example" aria-label=${strings.example} data-region tabindex="-1">
    ${status.isRunning ? renderRunning(status, strings) : renderStopped(strings)}
  </section>`;
}

function renderRunning(status: ExampleView, strings: DashboardStrings): TemplateResult {
  return html`<span class="fact">${icon('play')}${fillPlaceholders(strings.exampleRuns, status.messagesPerSecond)}</span>
    ${renderActionButton('stop', strings.exampleStop)}
    <span class="next"><span class="muted">${strings.tryNext}</span>
      ${renderLink(strings.tryConsumer, strings.tryConsumerWhy, () => addConsumer(status))}
      ${renderLink(strings.tryKill, strings.tryKillWhy, () => openView('cluster'))}
      ${renderLink(strings.tryConnect, strings.tryConnectWhy, () => postAction('connect'))}</span>`;
}

function renderStopped(strings: DashboardStrings): TemplateResult {
  return html`<span class="fact">${icon('debug-pause')}${strings.exampleStopped}</span>
    ${renderActionButton('start', strings.exampleStart)}${renderActionButton('remove', strings.exampleRemove)}`;
}

function addConsumer({ group, topic }: ExampleView): void {
  const target = { group, topic };
  setPracticeConsumers(target, Math.min(getPracticeCount(target) + 1, maxConsumers));
  openView('groups');
}

function renderActionButton(actionId: ExampleAction, label: string): TemplateResult {
  return button({ label, onPress: () => postAction(actionId) });
}

function postAction(actionId: ExampleAction): void {
  post({ type: 'example', action: actionId });
}

function renderLink(label: string, tooltip: string, onPress: () => void): TemplateResult {
  return html`<button type="button" class="link" title=${tooltip} @click=${onPress}>${label}</button>`;
}
