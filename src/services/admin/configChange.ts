/** The action that sets or resets the configs of a topic or broker. Kafka applies all of them or none. */

import { type ActionResult, formatNameList } from '../../client/actionResult.ts';
import type { AdminService, ConfigChange, ConfigEntry, ConfigSynonym } from '../../client/adminService.ts';
import { type ConfigResource, readResourceConfigs } from './configResource.ts';
import { canTopicConfigsDelete, findDeletingBrokerConfigs } from './deletingConfigs.ts';
import { getInheritedValue } from './inheritedValue.ts';

export interface ConfigPlan {
  readonly resource: ConfigResource;
  readonly change: ConfigChange;
  /** True if the brokers can delete more messages afterwards, which cannot be undone. */
  readonly canDeleteMessages: boolean;
}

/** @param entries the current configs of the resource, read with `allSynonyms` */
export function planConfigChange(
  resource: ConfigResource,
  entries: readonly ConfigEntry[],
  change: ConfigChange,
): ConfigPlan {
  const names = listChangedConfigs(change);
  const changed = entries.filter(({ name }) => names.includes(name));
  if (resource.source !== 'dynamic-topic') {
    const canDeleteMessages = changed.some((entry) =>
      canBrokerConfigDelete(resource, entry, change.set?.[entry.name]),
    );
    return { resource, change, canDeleteMessages };
  }
  const before = Object.fromEntries(entries.map(({ name, value }) => [name, value]));
  // The reset of a config without an override changes nothing.
  const effective = changed.filter(
    ({ name, source }) => source === resource.source || change.set?.[name] !== undefined,
  );
  const after = Object.fromEntries(
    effective.map((entry) => [
      entry.name,
      change.set?.[entry.name] ?? getInheritedValue(entry, [resource.source]),
    ]),
  );
  return { resource, change, canDeleteMessages: canTopicConfigsDelete(before, after) };
}

/** @throws {KafkaError} if the cluster would reject the change */
export async function validateConfigChange(
  admin: AdminService,
  resource: ConfigResource,
  change: ConfigChange,
): Promise<void> {
  await alter(admin, resource, change, true);
}

/** A plan is out of date if it was harmless, and can delete messages with the current configs. */
export async function executeConfigChange(
  admin: AdminService,
  { resource, change, canDeleteMessages }: ConfigPlan,
): Promise<ActionResult> {
  const current = planConfigChange(resource, await readResourceConfigs(admin, resource), change);
  if (current.canDeleteMessages && !canDeleteMessages) {
    return {
      status: 'outdated',
      reason: (l10n) =>
        l10n.t('The configs changed in the meantime, and this change can now delete messages. Try again.'),
    };
  }
  await alter(admin, resource, change, false);
  const names = listChangedConfigs(change);
  return { status: 'done', summary: (l10n) => l10n.t('Changed {0}.', formatNameList(names, l10n)) };
}

export function listChangedConfigs({ set = {}, delete: deleted = [] }: ConfigChange): readonly string[] {
  return [...Object.keys(set), ...deleted];
}

async function alter(
  admin: AdminService,
  resource: ConfigResource,
  change: ConfigChange,
  validateOnly: boolean,
): Promise<void> {
  if (resource.source === 'dynamic-topic')
    return await admin.alterTopicConfigs(resource.topic, change, { validateOnly });
  const broker = resource.source === 'dynamic-broker' ? resource.broker : 'all';
  await admin.alterBrokerConfigs(broker, change, { validateOnly });
}

/** @param value undefined resets the config */
function canBrokerConfigDelete(
  resource: ConfigResource,
  entry: ConfigEntry,
  value: string | undefined,
): boolean {
  const toConfigs = (synonym: ConfigSynonym | undefined) =>
    synonym?.value === undefined ? {} : { [synonym.name]: synonym.value };
  const inherited = entry.synonyms.find(({ source }) => source !== resource.source);
  const after = value === undefined ? toConfigs(inherited) : { [entry.name]: value };
  return findDeletingBrokerConfigs(toConfigs(entry.synonyms[0]), after).length > 0;
}
