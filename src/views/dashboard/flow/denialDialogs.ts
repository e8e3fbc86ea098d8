/** The dialogs that hide results of the analysis as incorrect, and restore them. */

import { type Claim, toClaim, toDenials } from '../../../analysis/workspace/model/claim.ts';
import type { WorkspaceDenial } from '../../../analysis/workspace/model/denial.ts';
import { servicesFilePath } from '../../../analysis/workspace/model/servicesFile.ts';
import type { WorkspaceModel } from '../../../analysis/workspace/model/workspaceModel.ts';
import { errorMessage } from '../../../base/errors.ts';
import { withDenial } from '../../../services/project/servicesFileEdits.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { editServicesFile, loadEditableFile } from './editServicesFile.ts';

/** Prompts for the false ones among the claims. */
export async function denyClaims(
  host: HostDialogs,
  model: WorkspaceModel,
  claims: readonly Claim[],
): Promise<void> {
  const { l10n } = host;
  const items = claims
    .map((claim) => ({ label: describeClaim(host, claim), value: toDenials(claim, model) }))
    .filter(({ value }) => value.length > 0);
  if (items.length === 0) {
    void host.notify(
      'info',
      l10n.t('This item does not come from your code, so it cannot be hidden as incorrect.'),
    );
    return;
  }
  const selected = await host.pickMany(
    items.map((item) => ({ ...item, isSelected: items.length === 1 })),
    { title: l10n.t('Hide as Incorrect'), placeholder: l10n.t('Select the statements that are incorrect') },
  );
  addDenials(host, selected?.flat() ?? []);
}

export function addDenials(host: HostDialogs, denials: readonly WorkspaceDenial[]): void {
  if (denials.length > 0) saveDenials(host, denials, true);
}

export async function restoreDenials(
  host: HostDialogs,
  model: WorkspaceModel,
  roots: readonly string[],
): Promise<void> {
  const { l10n } = host;
  const denials = roots.flatMap((root) => readDenials(root, model));
  if (denials.length === 0) {
    void host.notify('info', l10n.t('Nothing is hidden as incorrect in this workspace.'));
    return;
  }
  const hasSeveralRoots = new Set(denials.map(({ root }) => root)).size > 1;
  const items = denials.map((denial) => ({
    label: describeClaim(host, toClaim(denial)),
    description: hasSeveralRoots ? denial.root : '',
    isSelected: denials.length === 1,
    value: denial,
  }));
  const selected = await host.pickMany(items, {
    title: l10n.t('Hidden as incorrect ({0})', denials.length),
    placeholder: l10n.t('Select the statements to restore'),
  });
  if (selected === undefined || selected.length === 0) return;
  saveDenials(host, selected, false);
}

/** Reads the file, because the model contains a new denial only after the next scan. */
function readDenials(root: string, model: WorkspaceModel): readonly WorkspaceDenial[] {
  const names = new Map<string, string | undefined>();
  for (const service of model.services) if (service.root === root) names.set(service.folder, service.name);
  for (const use of model.references) if (use.root === root) names.set(use.serviceFolder, use.service);
  for (const denial of model.denials)
    if (denial.root === root && denial.kind !== 'topic') names.set(denial.folder, denial.service);
  try {
    return loadEditableFile(root).parsed.denials.map((denial) => {
      if (denial.kind === 'topic') return { ...denial, root };
      return { ...denial, root, service: names.get(denial.folder) ?? denial.folder };
    });
  } catch {
    // An attempt to restore one of these reports the problem of the file.
    return model.denials.filter((denial) => denial.root === root);
  }
}

function describeClaim({ l10n }: HostDialogs, claim: Claim): string {
  if (claim.kind === 'topic') return l10n.t('{0} is a topic', claim.topic);
  if (claim.kind === 'service') return l10n.t('{0} is a service', claim.service);
  const { service, role, topic } = claim;
  if (role === 'writes') return l10n.t('{0} publishes to {1}', service, topic);
  if (role === 'reads') return l10n.t('{0} reads {1}', service, topic);
  return l10n.t('{0} uses {1}', service, topic);
}

function saveDenials(host: HostDialogs, denials: readonly WorkspaceDenial[], isDenied: boolean): void {
  try {
    for (const root of new Set(denials.map((denial) => denial.root))) {
      const own = denials.filter((denial) => denial.root === root);
      editServicesFile(root, (original) =>
        own.reduce((text, denial) => withDenial(text, denial, isDenied), original),
      );
    }
    void host.notify(
      'status',
      host.l10n.t('Updated {0}. Commit it to share it with your team.', servicesFilePath),
    );
  } catch (error) {
    void host.notify(
      'error',
      host.l10n.t('The correction was not saved. Fix this problem first: {0}', errorMessage(error)),
    );
  }
}
