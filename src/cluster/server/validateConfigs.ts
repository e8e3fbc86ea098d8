/** Validates the broker and topic configs that a user sets at startup, and explains how to correct them. */

import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import type { ConfigDefinition } from '../broker/config/configDefinition.ts';
import { brokerConfigs } from '../broker/config/configDefinitions.ts';
import { validateConfigValue } from '../broker/config/configValues.ts';
import { topicConfigs } from '../broker/config/topicConfigDefinitions.ts';

/** The broker configs that Eddy derives from its own options, each with the alternative. */
const managedConfigs: readonly (readonly [RegExp, (l10n: Localizer) => string])[] = [
  [
    /(^|\.)listeners$|^listener\.|^(controller|inter\.broker)\.listener\.names?$/,
    (l10n) => l10n.t('Eddy opens its own listeners. Set the port or the advertised host instead'),
  ],
  [
    /^(node|broker)\.id$|^process\.roles$|^controller\.quorum\.(voters|bootstrap\.servers)$/,
    (l10n) =>
      l10n.t(
        'Eddy numbers its nodes from 1, and each is a broker and a controller. Set the number of brokers instead',
      ),
  ],
  [
    /^(metadata\.)?log\.dirs?$/,
    (l10n) => l10n.t("Eddy chooses each broker's directory. Set the data directory instead"),
  ],
  [
    /^(ssl|sasl|security)\.|^(authorizer\.class\.name|super\.users|allow\.everyone\.if\.no\.acl\.found)$/,
    (l10n) =>
      l10n.t("Eddy does not read Kafka's security configs. Use its options for TLS, users and ACLs instead"),
  ],
  [/^zookeeper\./, (l10n) => l10n.t('Eddy does not use ZooKeeper. Remove the config')],
  [
    /^eddy\.(machine|machine\.id|schema\.registry\.url)$/,
    (l10n) => l10n.t('Eddy reports its own state in it. Remove the config'),
  ],
];

/** Returns the reason why the broker config cannot be set at startup, or undefined if it can. */
export function validateBrokerConfig(
  name: string,
  value: string,
  l10n = englishLocalizer,
): string | undefined {
  const [, reason] = managedConfigs.find(([pattern]) => pattern.test(name)) ?? [];
  if (reason !== undefined) return l10n.t('The broker config {0} cannot be set. {1}.', name, reason(l10n));
  return validate('broker', name, value, topicConfigs.get(name)?.brokerConfig, l10n);
}

/** Returns the reason why the topic config is invalid, or undefined if it is valid. */
export function validateTopicConfig(
  name: string,
  value: string,
  l10n = englishLocalizer,
): string | undefined {
  const equivalent = [...topicConfigs.values()].find(({ brokerConfig }) => brokerConfig === name);
  return validate('topic', name, value, equivalent?.name, l10n);
}

/** @param equivalent the name to suggest if the user confused a topic config with a broker config */
function validate(
  kind: 'broker' | 'topic',
  name: string,
  value: string,
  equivalent: string | undefined,
  l10n: Localizer,
): string | undefined {
  const definitions: ReadonlyMap<string, ConfigDefinition> = kind === 'broker' ? brokerConfigs : topicConfigs;
  const definition = definitions.get(name);
  if (definition !== undefined) {
    const reason = validateConfigValue(definition, value);
    return reason === undefined ? undefined : `${reason.replace(/\.$/, '')}.`;
  }
  // Names are often copied from a container's environment, such as KAFKA_NUM_PARTITIONS.
  const dottedName = name.replace(/^KAFKA_(CFG_)?/, '').replaceAll('_', '.');
  const suggestion = equivalent ?? findSimilarName(dottedName, [...definitions.keys()])?.name;
  const advice = suggestion && l10n.t('Did you mean "{0}"?', suggestion);
  return kind === 'broker'
    ? l10n.t(
        'Unknown broker config "{0}". {1}',
        name,
        advice ?? l10n.t('Use the name of a broker config of Kafka 4.'),
      )
    : l10n.t(
        'Unknown topic config "{0}". {1}',
        name,
        advice ?? l10n.t('Use the name of a topic config of Kafka 4.'),
      );
}

/**
 * Checks the broker configs, and logs those that Eddy only stores.
 * @throws RangeError for the first config that cannot be set
 */
export function checkBrokerConfigs(
  configs: Readonly<Record<string, string>>,
  log: (message: string) => void,
): void {
  for (const [name, value] of Object.entries(configs)) {
    const reason = validateBrokerConfig(name, value);
    if (reason !== undefined) throw new RangeError(reason);
  }
  const unused = Object.keys(configs).filter((name) => brokerConfigs.get(name)?.implemented !== true);
  if (unused.length > 0) log(`these broker configs have no effect in Eddy: ${unused.join(', ')}`);
}
