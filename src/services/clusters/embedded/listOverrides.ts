/** Lists the settings that replace a port or the number of brokers of a cluster file. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterFile } from '../../project/clusterFile.ts';
import type { SettingSources } from './startPlan.ts';

export interface SettingOverride {
  /** The full name, such as `eddy.cluster.port`. */
  readonly setting: string;
  readonly label: string;
  readonly explanation: string;
}

export function listOverrides(
  { port, brokers, schemaRegistry }: ClusterFile,
  { settings, explicitSettings }: SettingSources,
  l10n: Localizer,
): readonly SettingOverride[] {
  const registryPort = typeof schemaRegistry === 'object' ? schemaRegistry.port : undefined;
  const candidates = [
    { name: 'port', setting: 'eddy.cluster.port', declared: port },
    { name: 'schemaRegistryPort', setting: 'eddy.cluster.schemaRegistry.port', declared: registryPort },
    { name: 'brokers', setting: 'eddy.cluster.brokers', declared: brokers },
  ] as const;
  return candidates.flatMap(({ name, setting, declared }) => {
    if (declared === undefined || !explicitSettings.has(name) || settings[name] === declared) return [];
    const values = [setting, String(declared), String(settings[name])];
    return {
      setting,
      label: l10n.t('Setting {0} overrides {1} with {2}', ...values),
      explanation: l10n.t(
        'The setting {0} overrides the value {1} of the cluster file with {2}. To use the value of the file, remove the setting.',
        ...values,
      ),
    };
  });
}
