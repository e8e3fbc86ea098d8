/** The reason why connectors of a remote cluster were not checked. It is a note, and never a finding. */
import type { Localizer } from '../../../base/localizer.ts';

export type ConnectGap =
  | { readonly reason: 'searching' | 'notFound' }
  | { readonly reason: 'reading' | 'unreadable' | 'tooLarge'; readonly topic: string }
  | { readonly reason: 'failed'; readonly message: string };

export function describeConnectGap(gap: ConnectGap, l10n: Localizer): string {
  switch (gap.reason) {
    case 'searching':
      return l10n.t('Eddy is still searching for a status topic of Kafka Connect');
    case 'notFound':
      return l10n.t(
        'Eddy did not find the status topic of a Kafka Connect cluster. It may be empty, or you may lack the Read permission on it',
      );
    case 'reading':
      return l10n.t('Eddy has not yet read the status topic {0} to its end', gap.topic);
    case 'unreadable':
      return l10n.t(
        'Eddy cannot read the status topic {0}. Check its leaders and your Read permission',
        gap.topic,
      );
    case 'tooLarge':
      return l10n.t('The status topic {0} is too large to read. Use the REST API of a worker', gap.topic);
    case 'failed':
      return gap.message;
  }
}
