/** The dialog of Assign to Service. */

import {
  type AssignableService,
  type AssignmentModel,
  type AssignmentTarget,
  findAssignment,
} from '../../../analysis/workspace/model/assignment.ts';
import { servicesFilePath } from '../../../analysis/workspace/model/servicesFile.ts';
import { errorMessage } from '../../../base/errors.ts';
import { withAssignment, withService } from '../../../services/project/servicesFileEdits.ts';
import type { HostDialogs, PickItem } from '../host/dashboardHost.ts';
import { editServicesFile } from './editServicesFile.ts';
import { pickServiceFolder, type ServiceFolder } from './pickServiceFolder.ts';

/** Prompts for one of the targets if there are several, and then for its service. */
export async function assignToService(
  host: HostDialogs,
  model: AssignmentModel,
  targets: readonly AssignmentTarget[],
  roots: readonly string[],
): Promise<void> {
  const { l10n } = host;
  if (roots.length === 0) {
    void host.notify(
      'info',
      l10n.t('No services were found yet. Open the folder of your project, and wait for its scan.'),
    );
    return;
  }
  const [first] = targets;
  if (first === undefined) return;
  if (targets.length === 1) return await assignTarget(host, model, first, roots);
  const items = targets.map((value) => ({ label: describeTarget(host, value), value }));
  const target = await host.pick(items, { title: l10n.t('Select a group or client') });
  if (target !== undefined) await assignTarget(host, model, target, roots);
}

async function assignTarget(
  host: HostDialogs,
  model: AssignmentModel,
  target: AssignmentTarget,
  roots: readonly string[],
): Promise<void> {
  const { l10n } = host;
  const current = findAssignment(model.assignments, target);
  const service = await pickService(host, model.services, current ?? target, current?.service, roots);
  if (service === undefined) return;
  try {
    if (service !== null) saveAssignment(service.root, current ?? target, service.folder);
    const isListed = model.services.some((listed) => listed === service);
    if (service !== null && !isListed)
      editServicesFile(service.root, (text) => withService(text, service.folder));
    if (current !== undefined && current.root !== service?.root)
      saveAssignment(current.root, current, undefined);
    void host.notify(
      'status',
      l10n.t('Updated {0}. Commit it to share it with your team.', servicesFilePath),
    );
  } catch (error) {
    void host.notify(
      'error',
      l10n.t('The assignment was not saved. Fix this problem first: {0}', errorMessage(error)),
    );
  }
}

/** Returns null if the user removes the assignment. */
async function pickService(
  host: HostDialogs,
  services: readonly AssignableService[],
  target: AssignmentTarget,
  current: string | undefined,
  roots: readonly string[],
): Promise<ServiceFolder | null | undefined> {
  const { l10n } = host;
  const items = services.map(
    (service): PickItem<ServiceFolder | 'browse' | null> => ({
      label: service.name,
      description: service.folder === service.name ? '' : service.folder,
      icon: service.name === current ? 'check' : 'blank',
      isSelected: service.name === current,
      value: service,
    }),
  );
  items.push({
    label: l10n.t('Another folder…'),
    icon: 'folder',
    isFallback: true,
    value: 'browse',
  });
  if (current !== undefined)
    items.push({ label: l10n.t('Remove the assignment'), icon: 'close', value: null });
  const options = {
    title: describeTarget(host, target),
    placeholder: l10n.t('Select the service that it belongs to'),
    matchOnDescription: true,
  };
  const choice = await host.pick(items, options);
  return choice === 'browse' ? await pickServiceFolder(host, roots) : choice;
}

function describeTarget({ l10n }: HostDialogs, { kind, id, topic }: AssignmentTarget): string {
  const label = kind === 'group' ? l10n.t('Group {0}', id) : l10n.t('Client {0}', id || '""');
  return topic === undefined ? label : `${label} → ${topic}`;
}

function saveAssignment(root: string, target: AssignmentTarget, folder: string | undefined): void {
  editServicesFile(root, (text, { entries }) =>
    withAssignment(text, findAssignment(entries, target) ?? target, folder),
  );
}
