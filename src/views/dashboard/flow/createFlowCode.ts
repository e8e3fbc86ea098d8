/** Supplies the Flow view with the services of the index. */

import { isDeepStrictEqual } from 'node:util';
import { getValue } from '../../../analysis/workspace/model/fact.ts';
import { locateService } from '../../../analysis/workspace/model/locateService.ts';
import { findMismatchedTopics } from '../../../analysis/workspace/model/mismatchedTopics.ts';
import type {
  TopicReference,
  WorkspaceModel,
  WorkspaceService,
} from '../../../analysis/workspace/model/workspaceModel.ts';
import type { WorkspaceIndex } from '../../../analysis/workspace/workspaceIndex.ts';
import type { NamingConvention } from '../../../formats/naming/convention.ts';
import { acceptsOneSidedTopic } from '../../../formats/naming/usage.ts';
import type { ServiceIds } from '../../../services/flow/flowInput.ts';
import { listInferences } from '../../../services/flow/listInferences.ts';
import type { ProjectFlowCode } from '../dashboardInputs.ts';
import type { FlowCode } from './flowCode.ts';
import { listLinkedRoots } from './listLinkedRoots.ts';

/** @param startScan starts a scan if the index needs one */
export function createFlowCode(
  index: WorkspaceIndex,
  startScan: () => void,
  getConvention: (reference: TopicReference) => NamingConvention,
): ProjectFlowCode {
  let model: WorkspaceModel | undefined;
  let counterparts: ReadonlyMap<string, TopicReference> = new Map();
  let code: FlowCode | undefined;
  return {
    read() {
      startScan();
      const { status } = index;
      const hasChanged = model !== index.model;
      model = index.model;
      const { references: locations, services, assignments, assignmentProblems } = model;
      // A file that has not been scanned yet may contain the missing side.
      if (hasChanged) counterparts = findMismatchedTopics(status === 'read' ? locations : []);
      // The conventions can change without a change of the model.
      const mismatches = listMismatches(counterparts, getConvention);
      if (code !== undefined && !hasChanged && isDeepStrictEqual(mismatches, code.mismatches)) return code;
      const serviceIds = services.map(toServiceIds);
      const current = {
        status,
        locations,
        serviceIds,
        mismatches,
        services,
        linkedRoots: listLinkedRoots(services.map(({ root }) => root)),
        assignments,
        assignmentProblems,
        denials: model.denials,
        unanalyzedPaths: model.unanalyzedPaths,
      };
      if (code === undefined || !isDeepStrictEqual(current, code)) code = current;
      return code;
    },
    onDidChange: index.onDidChange,
    getProgress: () => index.progress,
    getModel: () => index.model,
    getDeclarations: () => index.model,
    locate: async (service, selection) => locateService(service, selection, index.model),
  };
}

function listMismatches(
  counterparts: ReadonlyMap<string, TopicReference>,
  getConvention: (reference: TopicReference) => NamingConvention,
): FlowCode['mismatches'] {
  const accepted = [...counterparts.values()].filter((use) =>
    acceptsOneSidedTopic(use.name, getConvention(use)),
  );
  const acceptedNames = new Set(accepted.map(({ name }) => name));
  return [...counterparts]
    .map(([topic, { name }]) => [topic, name] as const)
    .filter((pair) => !pair.some((name) => acceptedNames.has(name)));
}

function toServiceIds(service: WorkspaceService): ServiceIds {
  const { name, groupIds = [], clientIds = [], transactionalIds = [] } = service;
  return {
    service: name,
    groupIds: groupIds.flatMap((id) => getValue(id) ?? []),
    clientIds: clientIds.flatMap((id) => getValue(id) ?? []),
    transactionalIds: transactionalIds.flatMap((id) => getValue(id) ?? []),
    inferences: [...listInferences('group', groupIds), ...listInferences('client', clientIds)],
  };
}
