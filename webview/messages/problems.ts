/** Renders read errors at the bottom of the Messages view, while the rest of the view keeps working. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { MessagesProblem, MessagesState } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { readAgain } from './messagesActions.ts';

/** Renders an error that affects all partitions. Problems of single partitions appear in the status line. */
export function renderProblemBanner(records: MessagesState): TemplateResult | typeof nothing {
  const problem = records.problems.find(({ partition }) => partition === null);
  if (problem === undefined) {
    return nothing;
  }
  const hasFailed = records.phase === 'failed';
  const isTransient = problem.name === 'NETWORK' && !hasFailed;
  const reason = describeProblem(problem, records);
  const text = isTransient ? `${reason} ${l10n.t('Eddy keeps retrying.')}` : reason;
  return html`<div class="band in-view ${isTransient ? 'passing' : ''}" role="group" aria-label=${l10n.t('Error details')}>
    ${isTransient ? icon('warning', 'warn') : icon('error', 'bad')}
    <span class="cut grow" title=${text}><b>${problem.name}</b> ${text}</span>
    ${hasFailed ? button({ label: l10n.t('Try again'), onPress: readAgain }) : nothing}
  </div>`;
}

export function describeProblem(problem: MessagesProblem, { query }: MessagesState): string {
  const { topic, message, offset } = problem;
  const partition = topic === undefined ? problem.partition : `${topic}-${problem.partition}`;
  if (partition !== null && offset !== null && query.from.kind === 'offset') {
    return l10n.t(
      'Partition {0} has no offset {1}. Reading starts at offset {2}.',
      partition,
      query.from.offset,
      offset,
    );
  }
  if (partition !== null) {
    return l10n.t('Partition {0} has no leader. Only the other partitions are read.', partition);
  }
  return message;
}
