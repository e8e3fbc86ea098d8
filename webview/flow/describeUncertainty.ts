/** The texts for inferred matches, unresolved topics and mismatched topics, in the picture and the tables. */

import * as l10n from '@vscode/l10n';
import type { ServiceMatch, UnresolvedUse } from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatTimestamp } from '../format/format.ts';

/** Returns the reason for a match, or undefined if it is not an inference. */
export function explainInference(match: ServiceMatch | undefined): string | undefined {
  const reasons: Record<ServiceMatch, string | undefined> = {
    assigned: undefined,
    process: undefined,
    remembered: undefined,
    declaredId: undefined,
    similarName: l10n.t('The ID resembles the name of the service.'),
    sameTopics: l10n.t('No other service in the code uses these topics in this way.'),
    'application-name': l10n.t('The framework derives the ID from the name of the application.'),
    'inactive-profile': l10n.t('The service sets the ID only in a profile that may not be active.'),
    'placeholder-default': l10n.t('This is the default in the code. External configuration may override it.'),
    'assignable-field': l10n.t('This is the configured ID. The code may overwrite it.'),
    'only-value-in-service': l10n.t('This is the only ID that the service configures.'),
  };
  return match && reasons[match];
}

export function explainInferredEdge(): string {
  return l10n.t('The code is in a library, and Eddy could not determine which services run it.');
}

export function describeLastSeen(at: number): string {
  return l10n.t('last seen {0}', formatTimestamp(at).slice(0, 'yyyy-mm-dd'.length));
}

export function formatUseLocation({ path, line }: UnresolvedUse): string {
  return `${path.slice(path.lastIndexOf('/') + 1)}:${line + 1}`;
}

export function describeUnresolvedUse(use: UnresolvedUse): string {
  if (use.direction === 'reads')
    return l10n.t('Listener with an unresolved topic: {0}', formatUseLocation(use));
  return l10n.t('Publisher with an unresolved topic: {0}', formatUseLocation(use));
}

export function explainMismatch(topic: string, other: string): string {
  return l10n.t(
    'Of {0} and {1}, one has only publishers and the other only listeners. If they are the same topic, use one name in the code.',
    topic,
    other,
  );
}
