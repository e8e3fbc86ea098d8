/** Renders read errors at the bottom of the Messages view, while the rest of the view keeps working. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  DashboardStrings,
  MessagesProblem,
  MessagesState,
} from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import { icon } from '../icons.ts';
import { readAgain } from './messagesActions.ts';

/** Renders an error that affects all partitions. Problems of single partitions appear in the status line. */
export function renderProblemBanner(
  records: MessagesState,
  strings: DashboardStrings,
): TemplateResult | typeof nothing {
  const problem = records.problems.find(({ partition }) => partition === null);
  if (problem === undefined) {
    return nothing;
  }
  const hasFailed = records.phase === 'failed';
  const isTransient = problem.name === 'NETWORK' && !hasFailed;
  const reason = describeProblem(problem, records, strings);
  const text = isTransient ? `${reason} ${strings.retrying}` : reason;
  return html`<div class="band in-view ${isTransient ? 'passing' : ''}" role="group" aria-label=${strings.errorDetails}>
    ${isTransient ? icon('warning', 'warn') : icon('error', 'bad')}
    <span class="cut grow" title=${text}><b>${problem.name}</b> ${text}</span>
    ${hasFailed ? button({ label: strings.readAgain, onPress: readAgain }) : nothing}
  </div>`;
}

export function describeProblem(
  problem: MessagesProblem,
  { query }: MessagesState,
  strings: DashboardStrings,
): string {
  const { topic, message, offset } = problem;
  const partition = topic === undefined ? problem.partition : `${topic}-${problem.partition}`;
  if (partition !== null && offset !== null && query.from.kind === 'offset') {
    return fillPlaceholders(strings.partitionStarts, partition, query.from.offset, offset);
  }
  if (partition !== null) {
    return fillPlaceholders(strings.partitionLeaderless, partition);
  }
  return message;
}
