/** Starts the server of `eddy ui`, and connects it to the cluster and the folder. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { errorMessage, errorStack } from '../../base/errors.ts';
import { getUserStateFolder } from '../../base/files/userStateFolder.ts';
import { PortUnavailableError } from '../../cluster/server/network/portUnavailableError.ts';
import { printError as log } from '../common/output.ts';
import type { RunningUi, UiAddress } from '../launch/uiArguments.ts';
import { loadSecret } from './accessToken.ts';
import { loadAssets } from './assets.ts';
import type { ConnectOptions } from './connectCluster.ts';
import { openFolderServices } from './folderServices.ts';
import { openBrowser } from './openBrowser.ts';
import { openTab } from './openTab.ts';
import { createLanguageSelector } from './pageLanguage.ts';
import { uiLimits } from './uiLimits.ts';
import { UiServer } from './uiServer.ts';

export interface UiOptions extends Omit<ConnectOptions, 'folder'>, UiAddress {
  /** The command's option that sets `port`, for error messages. */
  readonly portOption: string;
}

/** A cluster that does not respond must not delay Ctrl+C. */
const maxCloseMs = 3_000;

/** Resolves when the server listens. On failure, nothing stays open. */
export async function serveUi({ port, origin, portOption, ...connection }: UiOptions): Promise<RunningUi> {
  // This bundle is in `dist`.
  const packageRoot = fileURLToPath(new URL('..', import.meta.url));
  const selectLanguage = createLanguageSelector(packageRoot);
  const [assets, secret] = await Promise.all([
    loadAssets(packageRoot),
    loadSecret(join(getUserStateFolder(), 'ui'), log),
  ]);
  const services = await openFolderServices({ ...connection, folder: process.cwd(), warn: log });
  const server = new UiServer({
    assets,
    secret,
    origin,
    limits: uiLimits,
    log,
    openTab: (socket, tag, zoneName) => openTab(socket, selectLanguage(tag), zoneName, services),
    getTexts(tag) {
      const { language, translations } = selectLanguage(tag);
      return { type: 'init', language, translations, capabilities: [] };
    },
  });
  const close = async (): Promise<void> => {
    const closing = server
      .close()
      .then(() => services.close())
      .catch((error: unknown) => log(`cannot close the dashboard: ${errorMessage(error)}`));
    await Promise.race([closing, sleep(maxCloseMs, undefined, { ref: false })]);
  };
  await server.listen(port).catch(async (error: unknown) => {
    await close();
    if (!(error instanceof PortUnavailableError)) throw error;
    const advice = `Select another port with ${portOption}, or a free one with ${portOption} 0.`;
    throw new PortUnavailableError(error.port, error.denial, advice);
  });
  // The editor logs these too. A failure in a view must not end the cluster of `broker --ui`.
  process.on('unhandledRejection', (error) => log(`unexpected error: ${errorStack(error)}`));
  const forwardedLink = origin && `${origin}/${new URL(server.link).hash}`;
  return {
    link: server.link,
    forwardedLink,
    openBrowser: () => openBrowser(server.createLaunchLink(), log),
    close,
  };
}
