/** The checks with which the Compose importer selects the configs that Eddy supports. */
import { brokerConfigs } from '../broker/config/configDefinitions.ts';
import { validateBrokerConfig, validateTopicConfig } from './validateConfigs.ts';

export const configRules = {
  supportsBrokerConfig: (name: string, value: string): boolean =>
    brokerConfigs.get(name)?.implemented === true && validateBrokerConfig(name, value) === undefined,
  supportsTopicConfig: (name: string, value: string): boolean =>
    validateTopicConfig(name, value) === undefined,
};
