/** Runs the dashboard session of one browser tab, for as long as its WebSocket is open. */

import { findTimeZone } from '../../base/time/timeZone.ts';
import { createDashboardSession } from '../../views/dashboard/createDashboardSession.ts';
import { DashboardPoller } from '../../views/dashboard/dashboardPoller.ts';
import { BrowserHost } from './browserHost.ts';
import type { FolderServices } from './folderServices.ts';
import type { PageLanguage } from './pageLanguage.ts';
import type { PageHandler, PageSocket } from './pageSocket.ts';

/** The page stores a large value of the Publish form itself. */
const largeValueStore = { read: async () => '', write: async () => {} };

export function openTab(
  socket: Pick<PageSocket, 'send' | 'isCongested'>,
  language: PageLanguage,
  zoneName: string,
  services: Pick<FolderServices, 'getInputs'>,
): PageHandler {
  const host = new BrowserHost({
    ...language,
    zone: findTimeZone(zoneName),
    send: (message) => socket.send(message),
    onVisibilityChange: (isVisible) => poller.setVisible(isVisible),
  });
  const inputs = services.getInputs(host);
  const session = createDashboardSession({
    ...inputs,
    host,
    largeValueStore,
    post: (message) => host.post(message),
  });
  const { access } = inputs.cluster;
  // A page that has not read its earlier updates receives no new ones.
  const poller = new DashboardPoller(
    {
      setVisible: (isVisible) => session.setVisible(isVisible),
      poll: async () => (socket.isCongested ? undefined : await session.poll()),
      pollLocal: async () => (socket.isCongested ? undefined : await session.pollLocal()),
    },
    access,
  );
  const subscription = access.onDidChange(() => void session.syncConnection());
  poller.setVisible(true);
  return {
    receive(message) {
      if (!host.receive(message)) void session.receive(message);
    },
    async close() {
      subscription.dispose();
      poller.dispose();
      host.dispose();
      await session.close();
    },
  };
}
