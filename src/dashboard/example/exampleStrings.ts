/** The localized strings of the example's status strip. */
import type { Localizer } from '../../base/localizer.ts';

export function exampleStrings(l10n: Localizer) {
  return {
    example: l10n.t('Example'),
    exampleRuns: l10n.t('Example traffic: {0} messages/s'),
    exampleStopped: l10n.t('Example traffic stopped'),
    exampleStop: l10n.t('Stop'),
    exampleStart: l10n.t('Start again'),
    exampleRemove: l10n.t('Remove example'),
    tryNext: l10n.t('Try next:'),
    tryConsumer: l10n.t('Add a consumer'),
    tryConsumerWhy: l10n.t('Consumers share the partitions, so lag falls.'),
    tryKill: l10n.t('Kill a broker'),
    tryKillWhy: l10n.t(
      'Use the menu of a broker in the Cluster view. Other brokers take over its partitions.',
    ),
    tryConnect: l10n.t('Connect your application'),
    tryConnectWhy: l10n.t('Copies the bootstrap servers.'),
  };
}
