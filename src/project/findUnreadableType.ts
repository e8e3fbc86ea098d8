/** Finds the Spring listener of a stalled group, and checks whether it rejects a type ID. */
import type { Subject } from '../diagnosis/rule.ts';
import type { UnreadableType } from '../diagnosis/rules/unreadableType.ts';
import { type CodeModel, type CodeReference, locateFinding } from '../workspace/model/locateFinding.ts';

export async function findUnreadableType(
  subject: Subject,
  typeId: string,
  code: CodeModel,
): Promise<UnreadableType | undefined> {
  const [listener, ...others] = locateFinding(subject, code);
  if (listener === undefined || others.some(({ service }) => service !== listener.service)) return undefined;
  const { file, path, service, serviceFolder = '.', pathInService } = listener;
  // The check covers one module, but an application can configure the listeners of its libraries.
  if (serviceFolder !== '.' && path !== `${serviceFolder}/${pathInService}`) return undefined;
  const { checkTypeId } = await import('../workspace/settingsBundle.ts');
  const site = { file, folder: getServiceFolder(listener), groupId: subject.groupId ?? '' };
  const rejection = await checkTypeId(site, typeId, code.references.map(getServiceFolder));
  return rejection && { ...rejection, typeId, service };
}

function getServiceFolder({ file, pathInService }: CodeReference): string {
  return file.slice(0, file.length - pathInService.length);
}
