/** IncrementalAlterConfigs: changes the listed configs of a resource and keeps the others (KIP-339). */
import { incrementalAlterConfigsApi } from '../../protocol/messages/incrementalAlterConfigs.ts';
import type { Decoded } from '../../protocol/schema.ts';
import { incrementalAlterConfigs as decide } from '../controller/configChanges.ts';
import { onConfigs } from '../security/needs.ts';
import { alterConfigsErrorResponse, alterConfigsHandler } from './alterConfigsHandler.ts';
import { controllerHandler } from './controllerHandler.ts';

type Resource = Decoded<typeof incrementalAlterConfigsApi.request>['resources'][number];

export const incrementalAlterConfigs = alterConfigsHandler(
  controllerHandler({
    api: incrementalAlterConfigsApi,
    needs: {
      each: [
        {
          asked: 'resources',
          answered: 'responses',
          need: (resource) => onConfigs('alterConfigs', resource),
        },
      ],
    },
    forClients: true,
    decide,
    failed: alterConfigsErrorResponse,
  }),
  (resource: Resource) => ({ ...resource, replaces: false }),
);
