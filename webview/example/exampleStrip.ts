/** One line above every view while there is an example: what runs, how to end it, and what to try next. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { ExampleAction, ExampleView, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { button } from '../controls.ts';
import { post } from '../host.ts';
import { icon } from '../icons.ts';
import { mostConsumers } from '../practice/practice.ts';
import { practiceCount, practise } from '../practice/practiceActions.ts';
import { example } from './exampleState.ts';

export function exampleStrip(strings: PanelStrings): TemplateResult | typeof nothing {
  const shown = example.value;
  if (shown === null) return nothing;
  return html`<section class="example" aria-label=${strings.example} data-region tabindex="-1">
    ${shown.isRunning ? running(shown, strings) : stopped(strings)}
  </section>`;
}

function running(shown: ExampleView, strings: PanelStrings): TemplateResult {
  return html`<span class="fact">${icon('play')}${fillPlaceholders(strings.exampleRuns, shown.messagesPerSecond)}</span>
    ${action('stop', strings.exampleStop)}
    <span class="next"><span class="muted">${strings.tryNext}</span>
      ${link(strings.tryConsumer, strings.tryConsumerWhy, () => addConsumer(shown))}
      ${link(strings.tryKill, strings.tryKillWhy, () => openView('cluster'))}
      ${link(strings.tryConnect, strings.tryConnectWhy, () => act('connect'))}</span>`;
}

function stopped(strings: PanelStrings): TemplateResult {
  return html`<span class="fact">${icon('debug-pause')}${strings.exampleStopped}</span>
    ${action('start', strings.exampleStart)}${action('remove', strings.exampleRemove)}`;
}

function addConsumer({ group, topic }: ExampleView): void {
  const target = { group, topic };
  practise(target, Math.min(practiceCount(target) + 1, mostConsumers));
  openView('groups');
}

function action(what: ExampleAction, label: string): TemplateResult {
  return button({ label, onPress: () => act(what) });
}

function act(what: ExampleAction): void {
  post({ type: 'example', action: what });
}

function link(label: string, why: string, onPress: () => void): TemplateResult {
  return html`<button type="button" class="link" title=${why} @click=${onPress}>${label}</button>`;
}
