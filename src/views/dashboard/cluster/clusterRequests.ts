/** The requests that the Cluster view sends to the host. */
import * as z from 'zod/mini';
import { type Infer, integer, request, requestUnion, resourceName } from '../requestSchema.ts';

const nodeId = integer(1, 1_000);

export type BrokerAction = Infer<typeof brokerAction>;
const brokerAction = z.discriminatedUnion('type', [
  request(['stopNode', 'killNode', 'startNode', 'isolateNode', 'healNode'], { nodeId }),
  request('slowNode', { nodeId, delayMs: integer(1, 60_000) }),
  request('healAll', {}),
]);

/** The user's selection. An empty name selects the default, and `partition` selects its page. */
export type PictureTarget = Infer<typeof target>;
const target = z.object({ topic: resourceName, group: resourceName, partition: integer(0) });

export type ClusterRequest = Infer<typeof clusterRequest>;
export const clusterRequest = requestUnion(() => [
  request('selectPicture', { target }),
  // Has an effect only on the embedded cluster or an attached Eddy.
  request('brokerAction', { request: brokerAction }),
  // Prompts for a fault on requests to this broker, and injects it.
  request('chooseFault', { broker: nodeId }),
  // Runs the Create Topic wizard.
  request('promptForTopic', {}),
  // Aborts the transaction after a confirmation.
  request('abortTransaction', { transactionalId: z.string().check(z.minLength(1)) }),
  // Opens the retained events or requests as a JSON document.
  request('exportEvents', { what: z.enum(['timeline', 'requests']) }),
  // Turns the polling of the embedded cluster's clients on or off.
  request('watchClients', { on: z.boolean() }),
  // Turns the reporting of every client request on or off.
  request('traceRequests', { on: z.boolean() }),
]);
