/** The Messages view without a message: what hides them all, and one button that shows them again. */
import type { TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { MessagesState, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { type EmptyOptions, emptyState } from '../emptyState.ts';
import { changeDraft } from '../publish/publishActions.ts';
import type { Numbers } from '../words.ts';
import { changeFilter, read, startFrom } from './recordsActions.ts';
import { showUnjudged, unjudgedWords } from './unjudged.ts';

export function emptyList(records: MessagesState, strings: PanelStrings, numbers: Numbers): TemplateResult {
  return emptyState(
    filtered(records, strings, numbers) ?? notRead(records, strings) ?? none(records, strings),
  );
}

/** By the filter: messages have been read. */
function filtered(
  { unevaluated, retained }: MessagesState,
  strings: PanelStrings,
  numbers: Numbers,
): EmptyOptions | undefined {
  if (unevaluated !== null && !unevaluated.only) {
    return {
      sentence: strings.recordsFiltered,
      why: unjudgedWords(unevaluated, strings, numbers),
      action: { label: strings.showUnjudged, icon: 'filter', onPress: () => showUnjudged(true) },
    };
  }
  return retained === 0
    ? undefined
    : {
        sentence: strings.recordsFiltered,
        why: fillPlaceholders(strings.recordsFilteredWhy, numbers.count(retained)),
        action: { label: strings.clearFilter, icon: 'close', onPress: () => changeFilter({ text: '' }) },
      };
}

/** By what was chosen to be read. */
function notRead({ query }: MessagesState, strings: PanelStrings): EmptyOptions | undefined {
  const { from, partitions } = query;
  const close = (label: string, onPress: () => void): Required<EmptyOptions>['action'] => ({
    label,
    icon: 'close',
    onPress,
  });
  if (from.kind === 'time') {
    return { sentence: strings.timeHides, action: close(strings.removeTime, () => startFrom('tail')) };
  }
  if (partitions !== null) {
    const all = close(strings.showPartitions, () => read({ partitions: null }));
    return { sentence: strings.partitionsHide, action: all };
  }
  return from.kind === 'latest' || from.kind === 'offset'
    ? { sentence: strings.startHides, action: close(strings.showEarlier, () => startFrom('tail')) }
    : undefined;
}

function none({ phase, query }: MessagesState, strings: PanelStrings): EmptyOptions {
  const publish = (): void => {
    changeDraft({ topic: query.topic });
    openView('publish');
  };
  return phase === 'live'
    ? {
        sentence: strings.recordsEmpty,
        why: strings.recordsEmptyLive,
        action: { label: strings.publishRecord, icon: 'send', onPress: publish },
      }
    : { sentence: strings.recordsEmpty };
}
