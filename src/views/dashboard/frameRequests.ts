/**
 * The requests that the dashboard frame (the part of the page that all views share) sends to the extension
 * host. Each view has its own requests in its folder.
 */
import * as z from 'zod/mini';
import { anyObject, type Infer, request, requestUnion, resourceName } from './requestSchema.ts';

/**
 * The key in the host's state for the page's selected view and form input. Only the page interprets the
 * value.
 */
export const pageStateKey = 'eddy.panel.page';

export type DashboardViewId = Infer<typeof dashboardViewId>;
export const dashboardViewId = z.enum(['flow', 'messages', 'publish', 'groups', 'cluster']);

export type FrameRequest = Infer<typeof frameRequest>;
export const frameRequest = requestUnion(() => [
  // A new page has loaded. The host sends its complete state again. The zone is an IANA name.
  request('ready', { view: dashboardViewId, timeZone: z.optional(resourceName) }),
  request('openView', { view: dashboardViewId }),
  // Stores the webview's state, so that it can be restored when the webview loads again. The host does not
  // interpret the state.
  request('savePageState', { page: anyObject }),
  // The ID is `embedded`, or the ID of a cluster that the user added.
  request('selectCluster', { id: resourceName }),
  request('startCluster', {}),
  // Reloads the cluster for all views, and repeats the denied requests and the login.
  request('retry', {}),
  request('dismissError', {}),
]);
