/**
 * Registers a schema file with its references, and prompts first if other people or subjects are affected.
 */

import { basename } from 'node:path';
import { formatLimitedList } from '../../../base/text/formatLimitedList.ts';
import { prefixClusterName } from '../../../client/clusterName.ts';
import type { ClusterProfile } from '../../../client/model.ts';
import { linkSource, registerSource } from '../../../client/schemas/registerSource.ts';
import type { RegistryAdmin } from '../../../client/schemas/registryService.ts';
import type { SchemaSource } from '../../../formats/schema/schema.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';

interface Registration {
  readonly registry: RegistryAdmin;
  /** The cluster to which the registry belongs. */
  readonly profile: ClusterProfile | undefined;
  readonly file: string;
  readonly source: SchemaSource;
  readonly subject: string;
}

/** Returns false if the user cancels. */
export async function registerSchemaFile(
  host: HostDialogs,
  { registry, profile, file, source, subject }: Registration,
): Promise<boolean> {
  const { l10n } = host;
  const name = basename(file);
  const { missing } = await linkSource(registry, subject, source);
  if (profile?.isRemote || missing.length > 0) {
    const lines = [l10n.t('Schema registry: {0}', registry.url)];
    if (missing.length > 0)
      lines.push(l10n.t('These references are registered first: {0}', formatLimitedList(missing, l10n)));
    const message = prefixClusterName(l10n.t('Register {0} in {1}?', name, subject), profile);
    const actions = [l10n.t('Register')];
    if (!(await host.confirm({ severity: 'info', message, detail: lines.join('\n'), actions }))) return false;
  }
  const registered = await registerSource(registry, subject, source);
  const version = l10n.t('{0}, version {1}', registered.subject, registered.version);
  void host.notify('status', prefixClusterName(l10n.t('Registered {0} as {1}.', name, version), profile));
  return true;
}
