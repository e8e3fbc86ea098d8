/** The explanation that Flow, lenses and hovers show for a listener without a subscription. */
import type { Localizer } from '../base/localizer.ts';

export function explainUnsubscribed(service: string, topic: string, l10n: Localizer): string {
  return l10n.t(
    '{0} is running, but has not subscribed to {1}. Unless the listener starts on demand or assigns its own partitions, check that the running version creates it. In Spring, its class must be a bean.',
    service,
    topic,
  );
}
