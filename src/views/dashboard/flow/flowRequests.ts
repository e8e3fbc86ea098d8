/** The requests that the Flow view sends to the host. */
import * as z from 'zod/mini';
import { type Infer, request, requestUnion, resourceName } from '../requestSchema.ts';

const maxCreatedTopics = 1000;
const maxShownNames = 500;
const shownNames = z.array(resourceName).check(z.maxLength(maxShownNames));

export type FlowRequest = Infer<typeof flowRequest>;
export const flowRequest = requestUnion(() => [
  request('flowCreateTopics', { topics: z.array(resourceName).check(z.maxLength(maxCreatedTopics)) }),
  // `service` is the ID of a node. A topic or group selects the listener or publisher within the service.
  request('flowOpenCode', {
    service: resourceName,
    topic: z.optional(resourceName),
    group: z.optional(resourceName),
  }),
  // `index` selects one of the node's `unresolvedUses`. Without it, the user selects one.
  request('flowOpenUnresolved', { service: resourceName, index: z.optional(z.int()) }),
  // Without `group`, the user selects one of the node's groups and clients.
  request('flowAssign', { service: resourceName, group: z.optional(resourceName) }),
  request('flowForget', {}),
  // `item` is the ID of a node or an edge.
  request('flowDeny', { item: resourceName, includesInferred: z.boolean() }),
  request('flowRestore', {}),
  request('flowClearPath', {}),
  // The names on screen. `detailedTopics` are the rows of the Topics table.
  request('flowShown', { topics: shownNames, groups: shownNames, detailedTopics: shownNames }),
  request('flowEditFocus', {}),
]);
