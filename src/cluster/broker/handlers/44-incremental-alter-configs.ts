/** IncrementalAlterConfigs: changes the listed configs of a resource and keeps the others (KIP-339). */
import { incrementalAlterConfigsApi } from '../../../formats/protocol/messages/incrementalAlterConfigs.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import { incrementalAlterConfigs as decide } from '../controller/configChanges.ts';
import { alterConfigsAcls, alterConfigsErrorResponse, alterConfigsHandler } from './alterConfigsHandler.ts';
import { controllerHandler } from './controllerHandler.ts';

type Resource = Decoded<typeof incrementalAlterConfigsApi.request>['resources'][number];

export const incrementalAlterConfigs = alterConfigsHandler(
  controllerHandler({
    api: incrementalAlterConfigsApi,
    acls: alterConfigsAcls,
    forClients: true,
    decide,
    failed: alterConfigsErrorResponse,
  }),
  (resource: Resource) => ({ ...resource, replaces: false }),
);
