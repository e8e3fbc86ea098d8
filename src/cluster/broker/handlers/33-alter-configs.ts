/**
 * AlterConfigs: replaces all configs of a resource. It is superseded by IncrementalAlterConfigs, which
 * changes only the listed ones.
 */
import { alterConfigsApi } from '../../../formats/protocol/messages/alterConfigs.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import { alterConfigs as decide } from '../controller/configChanges.ts';
import { setOperation } from '../controller/configOperation.ts';
import { alterConfigsAcls, alterConfigsErrorResponse, alterConfigsHandler } from './alterConfigsHandler.ts';
import { controllerHandler } from './controllerHandler.ts';

type Resource = Decoded<typeof alterConfigsApi.request>['resources'][number];

export const alterConfigs = alterConfigsHandler(
  controllerHandler({
    api: alterConfigsApi,
    acls: alterConfigsAcls,
    forClients: true,
    decide,
    failed: alterConfigsErrorResponse,
  }),
  ({ resourceType, resourceName, configs }: Resource) => ({
    resourceType,
    resourceName,
    replaces: true,
    configs: configs.map((config) => ({
      ...config,
      configOperation: setOperation,
    })),
  }),
);
