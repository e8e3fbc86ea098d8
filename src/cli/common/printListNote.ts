/** Reports on standard error that a printed list may lack entries. */
import { type Completeness, explainIncompleteList, type ListKind } from '../../base/kafka/completeness.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { assessLists } from '../../client/assessLists.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { GroupDetail } from '../../client/model.ts';
import { printError } from './output.ts';

export function printListNote(kind: ListKind, completeness: Completeness, isEmpty: boolean): void {
  // Some clusters never reveal the permissions. Without evidence, only an empty list needs a note.
  if (completeness === 'unavailable' && !isEmpty) return;
  const note = explainIncompleteList(kind, completeness, englishLocalizer);
  if (note !== undefined) printError(note);
}

export async function printGroupListNote(
  service: ClusterService,
  groups: readonly GroupDetail[],
): Promise<void> {
  if (service.isGroupListPartial) printError('A broker did not list its groups, so some may be missing.');
  printListNote(
    'groups',
    assessLists(await service.metadata([]), service, groups).groups,
    groups.length === 0,
  );
}
