/** Supplies the Flow view with the services of the index. */

import { isDeepStrictEqual } from 'node:util';
import { listInferences } from '../../flow/listInferences.ts';
import { getValue } from '../../workspace/model/fact.ts';
import { locateService } from '../../workspace/model/locateService.ts';
import type { WorkspaceModel } from '../../workspace/model/workspaceModel.ts';
import type { WorkspaceIndex } from '../../workspace/workspaceIndex.ts';
import type { ProjectFlowCode } from '../dashboardInputs.ts';
import type { FlowCode } from './flowCode.ts';

/** @param startScan starts a scan if the index needs one */
export function createFlowCode(index: WorkspaceIndex, startScan: () => void): ProjectFlowCode {
  let model: WorkspaceModel | undefined;
  let code: FlowCode = {
    status: 'reading',
    locations: [],
    serviceIds: [],
    services: [],
    assignments: [],
    assignmentProblems: [],
  };
  return {
    read() {
      startScan();
      if (model === index.model) return code;
      model = index.model;
      const serviceIds = model.services.map(
        ({ name, groupIds = [], clientIds = [], transactionalIds = [] }) => ({
          service: name,
          groupIds: groupIds.flatMap((id) => getValue(id) ?? []),
          clientIds: clientIds.flatMap((id) => getValue(id) ?? []),
          transactionalIds: transactionalIds.flatMap((id) => getValue(id) ?? []),
          inferences: [...listInferences('group', groupIds), ...listInferences('client', clientIds)],
        }),
      );
      const { services, assignments, assignmentProblems } = model;
      const current = {
        status: index.status,
        locations: model.references,
        serviceIds,
        services,
        assignments,
        assignmentProblems,
      };
      if (!isDeepStrictEqual(current, code)) code = current;
      return code;
    },
    onDidChange: index.onDidChange,
    getDeclaredTopics: () => index.model.declaredTopics,
    locate: async (service, selection) => locateService(service, selection, index.model),
  };
}
