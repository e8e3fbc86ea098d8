/** The help of the `ui` command, and the options of `broker --ui`. */
import { defaultUiPort } from '../launch/uiArguments.ts';
import { apicurioIdHelp, type CommandHelp, connectionOptions } from './commandHelp.ts';

export const uiHelp: CommandHelp = {
  summary: 'open the dashboard of a cluster in the browser',
  usage: '[options]',
  text: `Serves the dashboard on 127.0.0.1 until Ctrl+C, and prints "ui http://127.0.0.1:${defaultUiPort}/...". The link contains a
secret token. Flow and test messages use the code in the current folder.

  --port ${defaultUiPort}               port of the dashboard; 0 uses a free port
  --origin URL              also accept this address of a reverse proxy, and print its link
  --no-open                 do not open the browser
  --allow-writes            allow changes to a cluster that is not a local Eddy; default: it is read-only
  --schema-registry URL     schema registry, optionally with user:password@; default: from --config,
                            EDDY_SCHEMA_REGISTRY_URL or the nearest .eddy/cluster.json
${apicurioIdHelp}
${connectionOptions}`,
  examples: ['--port 0 --no-open', '--config staging.properties'],
};

export const brokerUiOptions = `  --ui                    also serve the dashboard, print "ui http://...", and open it in the browser
  --ui-port ${defaultUiPort}          with --ui: port of the dashboard; 0 uses a free port
  --ui-origin URL         with --ui: also accept this address of a reverse proxy
  --no-open               with --ui: do not open the browser`;
