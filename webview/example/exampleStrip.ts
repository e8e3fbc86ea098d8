/**
 * Renders the example's status strip, a bar that appears above every view while the example exists. It shows
 * the example's status, its controls, and suggested next steps.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { ExampleAction, ExampleView } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { post } from '../page/host.ts';
import { getPracticeCount, setPracticeConsumers } from '../practice/practiceActions.ts';
import { maxConsumers } from '../practice/practiceBar.ts';
import { isNarrowWindow } from '../rendering/windowSize.ts';
import { openView } from '../state/actions.ts';
import { example } from './exampleState.ts';

interface NextStep {
  readonly label: string;
  readonly tooltip: string;
  readonly onPress: () => void;
}

/** The frame passes this action, because importing the Cluster view here would create a cycle. */
type OpenPicture = (status: ExampleView) => void;

export function renderExampleStrip(openPicture: OpenPicture): TemplateResult | typeof nothing {
  const status = example.value;
  if (status === null) return nothing;
  return html`<section class="example" aria-label=${l10n.t('Example')} data-region tabindex="-1">
    ${status.isRunning ? renderRunning(status, openPicture) : renderStopped()}
  </section>`;
}

function renderRunning(status: ExampleView, openPicture: OpenPicture): TemplateResult {
  return html`<span class="fact">${icon('play')}${l10n.t('Example traffic: {0} messages/s', status.messagesPerSecond)}</span>
    ${renderActionButton('stop', l10n.t('Stop'))}
    ${renderNextSteps(status, openPicture)}`;
}

/** A narrow window has the steps in a menu, so that the strip takes one line. */
function renderNextSteps(status: ExampleView, openPicture: OpenPicture): TemplateResult {
  const label = l10n.t('Try next');
  const steps: readonly NextStep[] = [
    {
      // Two consumers barely catch up.
      label: getPracticeCount(status) === 2 ? l10n.t('Add a third consumer') : l10n.t('Add a consumer'),
      tooltip: l10n.t('One consumer falls behind, three catch up, and five leave two idle.'),
      onPress: () => addConsumer(status),
    },
    {
      label: l10n.t('Kill a broker'),
      tooltip: l10n.t(
        'Use the menu of a broker in the Cluster view. Other brokers take over its partitions.',
      ),
      onPress: () => openPicture(status),
    },
    {
      label: l10n.t('Copy address for your app'),
      tooltip: l10n.t('Copies the bootstrap servers.'),
      onPress: () => postAction('connect'),
    },
  ];
  if (isNarrowWindow.value)
    return moreMenu({ id: 'example-steps', label, text: label, content: html`${steps.map(menuItem)}` });
  return html`<span class="next"><span class="muted">${label}:</span>${steps.map(renderLink)}</span>`;
}

function renderStopped(): TemplateResult {
  return html`<span class="fact">${icon('debug-pause')}${l10n.t('Example traffic stopped')}</span>
    ${renderActionButton('start', l10n.t('Start again'))}${renderActionButton('remove', l10n.t('Remove example'))}`;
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

function renderLink({ label, tooltip, onPress }: NextStep): TemplateResult {
  return html`<button type="button" class="link" title=${tooltip} @click=${onPress}>${label}</button>`;
}
